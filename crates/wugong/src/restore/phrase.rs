//! The words of the commands that restore.

/// Translates a key for the terminal, or for the locale after `in`. Values are named as in `format!`.
macro_rules! phrase {
    (@value $name:ident) => { $name };
    (@value $name:ident $value:expr) => { $value };
    (in $w:expr, $key:literal $(, $name:ident $(= $value:expr)?)* $(,)?) => {
        $w.translate_with_args($key, &[$((
            stringify!($name),
            app::locale::MessageArg::from($crate::restore::phrase!(@value $name $($value)?).to_string()),
        )),*])
    };
    ($key:literal $($values:tt)*) => {
        $crate::restore::phrase!(in installation::new_county::operator_locale(), $key $($values)*)
    };
}

pub(crate) use phrase;
