# shellcheck shell=bash
# Finds and installs the programs that the tests of .ci/run need.

tofu_home=${TOFU_HOME:-${XDG_CACHE_HOME:-$HOME/.cache}/partita/tofu}

has_faketime() { compgen -G '/usr/lib/*/faketime' > /dev/null; }
has_node() { command -v node > /dev/null && command -v npm > /dev/null; }
has_chromium() { command -v chromium > /dev/null && command -v chromedriver > /dev/null; }
has_clients() { /usr/bin/python3 -c 'import boto3' 2> /dev/null && [ -x /usr/bin/aws ]; }
has_postgresql_clients() { /usr/bin/python3 -c 'import alembic, psycopg, psycopg2, pyodbc, sqlalchemy; assert "PostgreSQL Unicode" in pyodbc.drivers()' 2> /dev/null && has_rails; }
has_rails() { /usr/bin/ruby -r active_record -r pg -e '' 2> /dev/null; }
has_tofu() { [ -x "$tofu_home/bin/tofu" ]; }
has_postgresql() { command -v initdb > /dev/null || compgen -G '/usr/lib/postgresql/*/bin/initdb' > /dev/null; }

install() {
  local root=()
  if [ "$(id -u)" != 0 ]; then
    sudo -n true 2> /dev/null || return 0
    root=(sudo -n)
  fi
  command -v apt-get > /dev/null || return 0
  echo ".ci/run: installing $*"
  "${root[@]}" apt-get update -qq || true
  "${root[@]}" env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$@" || true
}

# Prints the commit of a release, and fails if the history lacks it.
commit_of() {
  local commit
  commit=$(awk -F '`' -v row="| $1 | " '$1 == row { print $2; exit }' docs/operations/compatibility.md)
  git rev-parse --quiet --verify "$commit^{commit}"
}

# Installs a prerequisite unless it is there, and returns whether it is there now.
provide() {
  if [[ $1 = [0-9]* ]]; then
    .ci/release "$1"
    return
  fi
  "has_$1" || case $1 in
    chromium) install chromium chromium-driver ;;
    clients) install python3-boto3 awscli ;;
    faketime) install libfaketime ;;
    node) install nodejs npm ;;
    postgresql) install postgresql ;;
    postgresql_clients) install python3-alembic python3-psycopg python3-psycopg2 python3-pyodbc python3-sqlalchemy odbc-postgresql ruby-activerecord ruby-pg ;;
    tofu) micromamba create -y -q -p "$tofu_home" -c conda-forge opentofu=1.11 terraform-provider-aws=6.46 ;;
  esac
  "has_$1"
}
