//! Copies everything that the villages have into new villages of the same townships, on SQLite.
//!
//! The tables come from the schema, so a new noun is copied too. The copies are there to be passed over, and do not verify.

use crate::town::Town;
use rusqlite::Connection;

/// The county's map and rules, whose rows name no place above the villages.
const COUNTY_TABLES: [&str; 4] = ["layer", "layer_piece", "overlay", "rule_activation"];

pub struct OtherVillages {
    connection: Connection,
    tables: Vec<Table>,
    copies: u8,
}

struct Table {
    name: String,
    columns: Vec<Column>,
}

struct Column {
    name: String,
    kind: String,
    /// Part of a unique index without an id, so that a copy needs another value.
    is_unique: bool,
}

impl Column {
    fn is_id(&self) -> bool {
        self.kind == "UUID" && self.name != "county_id"
    }

    fn copy_value(&self, table: &str, copy: u8) -> String {
        let name = format!("\"{}\"", self.name);
        match self.kind.as_str() {
            _ if self.is_id() => format!(
                "IIF({name} IS NULL OR {name} IN above, {name}, unhex(substr(hex({name}), 1, 14) || 'C0{copy:02X}' || substr(hex({name}), 19)))"
            ),
            _ if table == "place" && self.name == "code" => {
                format!("(substr(code, 1, 12) + 50 * {copy}) || substr(code, 13)")
            }
            // Other villages lie elsewhere on the map.
            _ if self.name == "lon" => format!("lon + 1000000 * {copy}"),
            _ if table == "place" || !self.is_unique => name,
            "TEXT" => format!("char(64 + {copy}) || {name}"),
            "BIGINT" => format!("{name} + 10000000 * {copy}"),
            _ => format!("randomblob(length({name}))"),
        }
    }
}

impl Table {
    fn load(connection: &Connection, name: String) -> Self {
        let sql = "SELECT c.name, c.type, c.name <> 'county_id' AND EXISTS (
                SELECT 1 FROM pragma_index_list(?1) l, pragma_index_info(l.name) i WHERE l.\"unique\" AND i.name = c.name AND NOT EXISTS (
                    SELECT 1 FROM pragma_index_info(l.name) j, pragma_table_info(?1) d
                    WHERE d.name = j.name AND d.type = 'UUID' AND d.name <> 'county_id'))
            FROM pragma_table_info(?1) c";
        let mut statement = connection.prepare(sql).unwrap();
        let rows = statement
            .query_map([&name], |row| Ok(Column { name: row.get(0)?, kind: row.get(1)?, is_unique: row.get(2)? }));
        let columns = rows.unwrap().map(Result::unwrap).collect();
        Self { name, columns }
    }

    fn has(&self, column: &str) -> bool {
        self.columns.iter().any(|own| own.name == column)
    }

    /// The condition for a row of the county or of a township: its place is theirs, or it points only at their things.
    fn is_above_sql(&self) -> String {
        let links: Vec<_> =
            self.columns.iter().filter(|own| own.is_id() && own.name != "id").map(|own| own.name.as_str()).collect();
        if self.name == "place" {
            return "village_id IS NULL".to_owned();
        }
        if links.is_empty() {
            return "FALSE".to_owned();
        }

        let all_above: Vec<_> = links.iter().map(|link| format!("COALESCE({link} IN above, TRUE)")).collect();
        let only_above = format!("(COALESCE({}, NULL) IS NOT NULL AND {})", links.join(", "), all_above.join(" AND "));
        if self.has("place_id") { format!("COALESCE(place_id IN above, {only_above})") } else { only_above }
    }
}

impl OtherVillages {
    /// Makes the new villages, still empty. Queries may pass over a county's places, which are few.
    pub fn found(town: &Town, copies: u8) -> Self {
        let connection = Connection::open(&town.url).unwrap();
        let sql = "SELECT name FROM sqlite_schema WHERE type = 'table' AND sql LIKE '%county_id%'";
        let names: Vec<String> = list_texts(&connection, sql);
        let mut tables: Vec<_> = names.into_iter().map(|name| Table::load(&connection, name)).collect();
        tables.retain(|table| !COUNTY_TABLES.contains(&table.name.as_str()));
        tables.retain(|table| table.has("county_id") && table.columns.iter().any(Column::is_id));

        let start =
            "PRAGMA foreign_keys = OFF; PRAGMA synchronous = OFF; CREATE TEMP TABLE above (id BLOB PRIMARY KEY);
            INSERT INTO above VALUES (zeroblob(16)); INSERT OR IGNORE INTO above SELECT id FROM county";
        connection.execute_batch(start).unwrap();
        let mark_above = |table: &Table| {
            let sql =
                format!("INSERT OR IGNORE INTO above SELECT id FROM \"{}\" WHERE {}", table.name, table.is_above_sql());
            connection.execute(&sql, []).unwrap()
        };
        while tables.iter().filter(|table| table.has("id")).map(mark_above).sum::<usize>() > 0 {}

        let others = Self { connection, tables, copies };
        others.copy_tables(|name| name == "place");
        others
    }

    pub fn fill(&self) {
        let count_roll = || list_texts(&self.connection, "SELECT hex(id) FROM membership").len();
        let before = count_roll();

        self.copy_tables(|name| name != "place");
        assert!(count_roll() > before * usize::from(self.copies));
    }

    /// The codes and ids by which an address names the county, a township, or a thing of theirs.
    pub fn list_names_above_villages(&self) -> Vec<String> {
        let ids = list_texts(&self.connection, "SELECT hex(id) FROM above");
        let ids = ids.iter().filter_map(|id| uuid::Uuid::parse_str(id).ok()).map(|id| id.to_string());
        ids.chain(list_texts(&self.connection, "SELECT code FROM place WHERE village_id IS NULL")).collect()
    }

    fn copy_tables(&self, is_wanted: impl Fn(&str) -> bool) {
        for table in self.tables.iter().filter(|table| is_wanted(&table.name)) {
            let name = &table.name;
            let copy_rows = |copy| {
                let values: Vec<_> = table.columns.iter().map(|column| column.copy_value(name, copy)).collect();
                format!("INSERT OR IGNORE INTO \"{name}\" SELECT {} FROM original;", values.join(", "))
            };
            let inserts: String = (1..=self.copies).map(copy_rows).collect();
            let sql = format!(
                "BEGIN IMMEDIATE; CREATE TEMP TABLE original AS SELECT * FROM \"{name}\" WHERE NOT {}; {inserts} DROP TABLE original; COMMIT",
                table.is_above_sql()
            );
            self.connection.execute_batch(&sql).unwrap_or_else(|error| panic!("{name}: {error}"));
        }
    }
}

fn list_texts(connection: &Connection, sql: &str) -> Vec<String> {
    let mut statement = connection.prepare(sql).unwrap();
    statement.query_map([], |row| row.get(0)).unwrap().map(Result::unwrap).collect()
}
