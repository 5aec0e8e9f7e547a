//! Values bound to a statement, the same for both engines.

use civic::cash::Month;
use civic::id::Id;
use civic::money::Fen;
use civic::time::{Day, Timestamp};
use postgres::types::{IsNull, ToSql, Type, private::BytesMut};
use uuid::Uuid;

/// One bound parameter of an SQL statement.
#[derive(Clone, Debug, PartialEq)]
pub enum Value {
    /// NULL of any type.
    Null,
    /// A value of SQL type `BIGINT`.
    Int(i64),
    /// A value of SQL type `TEXT`.
    Text(String),
    /// A value of SQL type `BOOLEAN`.
    Bool(bool),
    /// A value of SQL type `DOUBLE PRECISION`.
    Real(f64),
    /// A value of SQL type `UUID`.
    Id(Uuid),
    /// A value of SQL type `BYTEA`.
    Bytes(Vec<u8>),
}

impl Value {
    /// Converts the value to SQLite's types, so that rows of both engines compare alike.
    pub fn normalise_to_sqlite_types(self) -> Self {
        match self {
            Self::Bool(v) => Self::Int(i64::from(v)),
            Self::Id(v) => Self::Bytes(v.as_bytes().to_vec()),
            other => other,
        }
    }
}

macro_rules! from {
    ($($type:ty => |$v:ident| $make:expr;)*) => {$(
        impl From<$type> for Value { fn from($v: $type) -> Self { $make } }
    )*};
}
// The orphan rule allows the conversions from `civic`'s types only here, beside `Value`.
from! {
    i64 => |v| Self::Int(v);
    i32 => |v| Self::Int(i64::from(v));
    u32 => |v| Self::Int(i64::from(v));
    u16 => |v| Self::Int(i64::from(v));
    u8 => |v| Self::Int(i64::from(v));
    bool => |v| Self::Bool(v);
    f64 => |v| Self::Real(v);
    &str => |v| Self::Text(v.to_owned());
    String => |v| Self::Text(v);
    &String => |v| Self::Text(v.clone());
    Uuid => |v| Self::Id(v);
    Day => |v| Self::Text(v.to_string());
    Month => |v| Self::Text(v.to_string());
    Timestamp => |v| Self::Int(v.millis());
    Fen => |v| Self::Int(v.as_i64());
    Vec<u8> => |v| Self::Bytes(v);
    &[u8] => |v| Self::Bytes(v.to_vec());
    [u8; 32] => |v| Self::Bytes(v.to_vec());
    [u8; 16] => |v| Self::Bytes(v.to_vec());
}
impl<T> From<Id<T>> for Value {
    fn from(id: Id<T>) -> Self {
        Self::Id(id.uuid())
    }
}
impl<T: Into<Value>> From<Option<T>> for Value {
    fn from(value: Option<T>) -> Self {
        value.map_or(Self::Null, Into::into)
    }
}

impl rusqlite::ToSql for Value {
    fn to_sql(&self, parameter: rusqlite::types::Assign<'_>) -> rusqlite::Result<()> {
        match self {
            Self::Null => parameter.assign_null(),
            Self::Int(v) => parameter.assign_int(*v),
            Self::Text(v) => parameter.assign_transient_text(v),
            Self::Bool(v) => parameter.assign_int(i64::from(*v)),
            Self::Real(v) => parameter.assign_real(*v),
            Self::Id(v) => parameter.assign_transient_blob(v.as_bytes()),
            Self::Bytes(v) => parameter.assign_transient_blob(v),
        }
    }
}

type BoxedError = Box<dyn std::error::Error + Sync + Send>;

impl ToSql for Value {
    fn to_sql(&self, ty: &Type, out: &mut BytesMut) -> Result<IsNull, BoxedError> {
        match self {
            Self::Null => Ok(IsNull::Yes),
            Self::Int(v) => match *ty {
                Type::INT4 => i32::try_from(*v)?.to_sql(ty, out),
                Type::INT2 => i16::try_from(*v)?.to_sql(ty, out),
                _ => v.to_sql_checked(ty, out),
            },
            Self::Text(v) => v.to_sql_checked(ty, out),
            Self::Bool(v) => v.to_sql_checked(ty, out),
            Self::Real(v) => v.to_sql_checked(ty, out),
            Self::Id(v) => v.to_sql_checked(ty, out),
            Self::Bytes(v) => v.to_sql_checked(ty, out),
        }
    }
    fn accepts(_: &Type) -> bool {
        true
    }
    fn to_sql_checked(&self, ty: &Type, out: &mut BytesMut) -> Result<IsNull, BoxedError> {
        self.to_sql(ty, out)
    }
}
