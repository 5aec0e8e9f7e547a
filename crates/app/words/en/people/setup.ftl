hamlet-import = Add hamlets from a table
hamlet-import-hint = It needs the column "hamlet". Add "village" for several villages, and "township" where villages share a name
staff-import = Add staff from a table
staff-import-text = You first see which post each person gets. Appointments begin today. Afterwards, print the slips for setting passwords.
staff-import-hint = It needs the columns "place", "name" and "post". Add "township" where villages share a name. Other columns are not stored
staff-import-new = New accounts: { $n }
staff-import-with-slips = Save, and print the password slips
staff-import-document = Imported list of staff
setup-import-existing = Already there, and left unchanged
row-error-place-outside = Row { $row }, column { $column }: "{ $found }" is not among your places, or not in this row's township.
row-error-place-ambiguous = Row { $row }, column { $column }: several places are called "{ $found }". Add the column "township".
row-error-name-repeated = Row { $row }: "{ $found }" already stands in row { $other }.
row-error-village-missing = Row { $row }: name the village of "{ $found }" in the column "village".
county-create-exists = { $name } is there already
county-create-sqlite = a SQLite file holds one county; several need PostgreSQL
county-create-needs-host = several counties are told apart by host name: say which with --host
county-create-other-lacks-host = { $name } has no host name yet; set it first with `wugong county host`
county-create-host-taken = { $name } has that host name already; give another with --host
county-create-file-refused = the file of places is not taken:
county-create-file-unreadable = the file { $name } cannot be read
county-create-hidden = Nothing was made. To go on with this file, add --accept-hidden
county-create-made = { $name } is made, with { $n } places.
county-create-steps =
    Start it:            wugong serve, or with the package: systemctl start wugong
    First officer:       { $officer } signs in as `{ $login }`
    Sets a password at:  { $link }
county-create-next =
    The link works once, for seven days. It opens the account of the county officer: hand it over yourself.
    The first page then proposes deadlines for answers, which the officer can change and adopt.
staff-import-self = Row { $row } has your own name. Let somebody else appoint you, or add a namesake singly.
