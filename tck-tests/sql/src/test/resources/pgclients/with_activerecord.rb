# Migrates a database with Rails' Active Record, uses it, dumps its schema, and loads that dump.
require 'active_record'
require 'active_support/all'

Base = ActiveRecord::Base
CONFIG = { adapter: 'postgresql' }.freeze
Base.establish_connection(CONFIG)
Base.connection.create_database('rails')
Base.establish_connection(CONFIG.merge(database: 'rails'))
ActiveRecord::Migration.verbose = false

ActiveRecord::Schema.define do
  create_table :authors, id: :uuid do |t|
    t.string :name, null: false, default: '', index: { unique: true }, comment: 'as printed'
  end
  create_table :notes do |t|
    t.references :author, type: :uuid, foreign_key: true
    t.string :state, limit: 9, default: "it's new"
    t.text :tags, array: true, default: []
    t.integer :marks, array: true, default: [1, -2]
    t.jsonb :extra, default: { a: [1] }
    t.integer :rank, default: -1
    t.decimal :fee, precision: 6, scale: 2, default: 2.5
    t.float :weight, default: 0.5
    t.boolean :done, default: false
    t.date :due, default: '2020-01-02'
    t.binary :seal, default: 'ab'
    t.interval :term, default: 'P1DT2H'
    t.datetime :seen, precision: 6, default: -> { 'CURRENT_TIMESTAMP' }
    t.index %i[rank due], order: { due: :desc }
  end
end

class Author < Base
  has_many :notes
  validates :name, uniqueness: { case_sensitive: false }
end

class Note < Base
  attribute :term, :interval
  validates :rank, uniqueness: { case_sensitive: false }
end

p Note.new.attributes
ann = Author.create!(name: 'Ann')
p Author.new(name: 'ANN').valid?
p ann.notes.create!(term: 1.month + 90.seconds).reload.attributes.except('author_id', 'seen')
p Note.new.valid?
p Author.joins(:notes).group(:name).sum(:fee)
begin
  ann.destroy
rescue ActiveRecord::InvalidForeignKey => e
  p e.class
end

def dump = ActiveRecord::SchemaDumper.dump(Base.connection, StringIO.new).string

puts schema = dump
eval schema
p dump == schema
