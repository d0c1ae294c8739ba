CREATE VIEW remarked AS SELECT id /* a /* b */, n FROM fees;
