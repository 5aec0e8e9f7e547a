//! A small county for one story: a fresh migrated database, a few places, a clock that the story moves, visitors with a cookie
//! jar each, and the whole site in process.
//!
//! ```ignore
//! #[test]
//! fn a_need_is_raised() {
//!     on_both(|town| {
//!         town.at("2026-04-12 19:30");
//!         let visitor = town.visitor();
//!         let saved = visitor.get("/need?door=need").need_form().set("who", "named").set("text", "一下雨巷子就淹").send();
//!         saved.follow().says("凭号");
//!         let committee = town.staff(StaffRole::Committee, town.village);
//!         committee.get("/needs").says("巷子");
//!     });
//! }
//! ```

use crate::database_pool::{self, Lease};
use crate::page::Visitor;
use app::state::DemoTimeSkip;
use app::{App, AppDependencies};
use axum::Router;
use civic::id::{AccountId, CountyId, Entropy, Id, PlaceId, ResidentId, StandingId};
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::matter::Category;
use civic::people::place::{Place, PlaceAbbreviation, PlaceCode};
use civic::people::sign_in::SessionLifetime;
use civic::people::standing::{Appointment, StaffRole};
use civic::record::{Actor, AuditVerb};
use civic::rules::{ActivationRecord, Pack, PackActivation};
use civic::time::{CountyTimeZone, Day, Timestamp};
use rand_chacha::ChaCha20Rng;
use rand_chacha::rand_core::{Rng, SeedableRng};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicI64, AtomicU64, Ordering};
use std::sync::{Arc, LazyLock, Mutex, OnceLock};
use store::people::county::County;
use store::{Db, DbOptions, Error, Tx, UnauditedWriteReason, UnitOfWork, WriteOutcome};
use testkit::engine::{Engine, list_engines, postgres_server};

/// When every story begins, unless it says otherwise.
const BEGIN: &str = "2026-04-12 9:00";
/// The secret of the installation.
pub const SECRET: [u8; 32] = [7; 32];
/// A story asks one thing after another, and every further connection would have to learn the same statements anew.
const THREADS: usize = 1;
/// The host under which the site is asked for.
pub const HOST: &str = "wugong.test";

/// Bytes and serial numbers that a failing story can be run again with.
#[derive(Clone)]
pub struct Seeded(Arc<Mutex<ChaCha20Rng>>, &'static store::serial::IdCounter);

impl Seeded {
    pub fn new(seed: u64) -> Self {
        Self(Arc::new(Mutex::new(ChaCha20Rng::seed_from_u64(seed))), Box::leak(Box::default()))
    }
}
impl Entropy for Seeded {
    fn fill(&mut self, bytes: &mut [u8]) {
        self.0.lock().unwrap().fill_bytes(bytes);
    }
    fn serial(&mut self) -> u64 {
        self.1.next()
    }
}

/// A small county.
pub struct Town {
    pub app: App,
    pub db: Db,
    pub county: CountyId,
    /// 嘉禾县, the county itself.
    pub root: PlaceId,
    /// 官桥镇.
    pub township: PlaceId,
    /// 竹溪村 (ZX), in 官桥镇.
    pub village: PlaceId,
    /// 柳塆, in 竹溪村.
    pub hamlet: PlaceId,
    /// 石埠, in 竹溪村.
    pub hamlet_2: PlaceId,
    /// 梨园村 (LY), in 官桥镇.
    pub village_2: PlaceId,
    /// `sqlite` or `postgres`, for messages of failures.
    pub engine: &'static str,
    /// The address of the database.
    pub url: String,
    /// The folder of data, gone when the town is dropped.
    pub data: PathBuf,
    pub(crate) router: Router,
    pub(crate) runtime: Arc<tokio::runtime::Runtime>,
    clock: Arc<AtomicI64>,
    chance: Seeded,
    admin: Option<(String, String)>,
    cluster: Option<crate::cluster::Database>,
    /// Last, because the fields that hold the database must be dropped before it.
    lease: Option<Lease>,
}

/// The town in which a visitor browses.
pub struct Scene {
    pub app: App,
    pub county: CountyId,
    /// In the order of the fields of [`Town`].
    pub places: [PlaceId; 6],
}

/// Read once: there are hundreds of towns.
static PACKS: LazyLock<Vec<Pack>> = LazyLock::new(|| installation::packs::load_embedded_rule_packs().unwrap());
static NEXT: AtomicU64 = AtomicU64::new(0);

/// Runs a story on every engine of this run.
pub fn on_both(story: impl Fn(&Town)) {
    run_story(towns(), story);
}

/// Like [`on_both`], for a story about connections and their state: no other story has used or will use its databases.
pub fn on_both_unshared(story: impl Fn(&Town)) {
    run_story(open_towns(Town::on_postgres), story);
}

fn run_story(towns: Vec<Town>, story: impl Fn(&Town)) {
    for town in towns {
        // Shown when the story fails: the output of a test that passes is thrown away.
        eprintln!("on {}", if town.cluster.is_some() { "Citus" } else { town.engine });
        story(&town);
    }
}

/// A fresh town on each engine.
pub fn towns() -> Vec<Town> {
    open_towns(Town::on_pooled_postgres)
}

fn open_towns(on_postgres: fn() -> Town) -> Vec<Town> {
    let open = |engine: &Engine| match engine {
        Engine::Sqlite => Town::on_sqlite(),
        Engine::Postgres => on_postgres(),
    };
    list_engines().iter().map(open).chain(Town::on_citus()).collect()
}

/// Only the simulator and the tiers that bring PostgreSQL bring fonts. The quick tier takes none, so that it gives the same on every machine.
pub fn has_fonts() -> bool {
    list_engines().contains(&Engine::Postgres) || crate::simulator::recorder::is_recording()
}

pub fn address(server: &str, name: &str) -> String {
    format!("{}/{name}", server.rsplit_once('/').unwrap().0)
}

/// A town as every story finds it. It is made once for each engine and copied, for making it takes longer than many a story.
struct Model {
    county: CountyId,
    places: [PlaceId; 6],
    /// Chance goes on where it was after the making.
    chance: ChaCha20Rng,
    /// The database on SQLite.
    file: Vec<u8>,
    /// That on PostgreSQL.
    name: String,
}

impl Model {
    fn of(town: &Town) -> Self {
        Self {
            county: town.county,
            places: [town.root, town.township, town.village, town.hamlet, town.hamlet_2, town.village_2],
            chance: town.chance.0.lock().unwrap().clone(),
            file: Vec::new(),
            name: String::new(),
        }
    }

    fn on_sqlite() -> &'static Self {
        static MODEL: LazyLock<Model> = LazyLock::new(|| {
            let town = Town::on_file(Town::folder()).founded();
            let conn = rusqlite::Connection::open(&town.url).unwrap();
            conn.query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |_| Ok(())).unwrap();
            Model { file: std::fs::read(&town.url).unwrap(), ..Model::of(&town) }
        });
        &MODEL
    }

    fn on_postgres(server: &str) -> &'static Self {
        static MODEL: OnceLock<Model> = OnceLock::new();
        MODEL.get_or_init(|| {
            let name = format!("town_model_{}", std::process::id());
            let mut client = postgres::Client::connect(server, postgres::NoTls).unwrap();
            client.batch_execute(&format!("CREATE DATABASE {name}")).unwrap();
            let town = Town::bare("postgres", address(server, &name), Town::folder(), None).founded();
            let model = Model { name, ..Model::of(&town) };
            database_pool::disable_autovacuum(&town.url);
            drop(town);
            // Its threads end on their own; a database cannot be copied while somebody is connected.
            for _ in 0..200 {
                let sql = "SELECT COUNT(*) FROM pg_stat_activity WHERE datname = $1";
                if client.query_one(sql, &[&model.name]).unwrap().get::<_, i64>(0) == 0 {
                    return model;
                }
                std::thread::sleep(std::time::Duration::from_millis(25));
            }
            panic!("the database to copy is still in use");
        })
    }

    /// Returns the name of a new copy of the database on PostgreSQL.
    fn copy_database(&self, server: &str) -> String {
        let name = format!("town_{}_{}", std::process::id(), NEXT.fetch_add(1, Ordering::SeqCst));
        let mut client = postgres::Client::connect(server, postgres::NoTls).unwrap();
        client.batch_execute(&format!("CREATE DATABASE {name} TEMPLATE {}", self.name)).unwrap();
        name
    }
}

impl Town {
    /// A fresh town on SQLite.
    pub fn on_sqlite() -> Self {
        let (model, data) = (Model::on_sqlite(), Self::folder());
        std::fs::write(data.join("wugong.db"), &model.file).unwrap();
        Self::on_file(data).like(model)
    }

    /// A real county on SQLite as its operator makes it: one township with one village, no hamlet and no local rule.
    pub fn with_places_alone(day: &str) -> Self {
        let mut town = Self::on_file(Self::folder());
        town.at(&format!("{day} 8:00"));
        town.app = town.app_with(|setup| (setup.demo, setup.passage) = (false, None));
        town.router = site::build_router(town.app.clone());
        store::migrate::migrate(&town.db, None, town.now()).unwrap();

        town.county = town.id();
        let county = County { demo: false, ..town.build_county(town.county, "嘉禾县", None) };
        town.deed(move |deed| store::people::county::insert(deed, &county));

        town.root = town.put_place("429990000000", "嘉禾县", "JH", None);
        town.township = town.put_place("429990101000", "官桥镇", "GQ", Some(town.root));
        town.village = town.put_place("429990101201", "竹溪村", "ZX", Some(town.township));
        town
    }

    /// Opens the data folder of another town on SQLite, with the machine's fonts.
    pub fn restore(data: PathBuf, county: CountyId, places: [PlaceId; 6], is_demo: bool) -> Self {
        // The other town's chance would give the same ids again.
        let chance = ChaCha20Rng::seed_from_u64(8);
        let model = Model { county, places, chance, file: Vec::new(), name: String::new() };
        let mut town = Self::on_file(data).like(&model);

        town.app = town.app_with(|setup| {
            setup.demo = is_demo;
            setup.passage.take_if(|_| !is_demo);
            setup.fonts = pdf::document::SYSTEM_FONT_FOLDERS.iter().map(PathBuf::from).collect();
        });
        town.router = site::build_router(town.app.clone());
        town
    }

    fn on_file(data: PathBuf) -> Self {
        let url = data.join("wugong.db").display().to_string();
        Self::bare("sqlite", url, data, None)
    }

    /// A fresh town on PostgreSQL.
    pub fn on_postgres() -> Self {
        let server = postgres_server();
        let model = Model::on_postgres(&server);
        let name = model.copy_database(&server);
        let url = address(&server, &name);
        Self::bare("postgres", url, Self::folder(), Some((server, name))).like(model)
    }

    /// A fresh town on PostgreSQL, in a database that an earlier story may have used.
    fn on_pooled_postgres() -> Self {
        let server = postgres_server();
        let model = Model::on_postgres(&server);
        let lease = Lease::take(&server, THREADS, || model.copy_database(&server));
        let mut town = Self::over("postgres", lease.db(), Self::folder()).like(model);
        town.lease = Some(lease);
        town
    }

    /// A fresh town in an empty database of a PostgreSQL server that the story has started itself.
    pub fn on_own_postgres(url: &str) -> Self {
        Self::bare("postgres", url.to_owned(), Self::folder(), None).founded()
    }

    /// A fresh town on Citus, where there is a cluster. A distributed database cannot be copied, so each is founded anew.
    fn on_citus() -> Option<Self> {
        let database = crate::cluster::Database::fresh()?;
        let mut town = Self::bare("postgres", database.url.clone(), Self::folder(), None);
        town.cluster = Some(database);
        let town = town.founded();
        assert_eq!(store::migrate::distribution(&town.url), Ok(Vec::new()), "every table is distributed");
        Some(town)
    }

    pub fn folder() -> PathBuf {
        let unique = format!("wugong-it-{}-{}", std::process::id(), NEXT.fetch_add(1, Ordering::SeqCst));
        let data = std::env::temp_dir().join(unique);
        std::fs::create_dir_all(&data).unwrap();
        data
    }

    /// An installation on a database, be it empty; nobody has looked yet what stands in it.
    fn bare(engine: &'static str, url: String, data: PathBuf, admin: Option<(String, String)>) -> Self {
        let mut town = Self::over(engine, Db::open(&DbOptions { url, threads: THREADS }).unwrap(), data);
        town.admin = admin;
        town
    }

    fn over(engine: &'static str, db: Db, data: PathBuf) -> Self {
        let clock = Arc::new(AtomicI64::new(moment(&CountyTimeZone::china(), BEGIN).millis()));
        let chance = Seeded::new(7);
        let url = db.url().to_owned();
        let app = App::new(setup(&db, &clock, &chance, &data));
        installation::read_or_create_key_file(&data.join("secret"), &SECRET).unwrap();
        let nowhere = || Id::from(uuid::Uuid::nil());
        Self {
            router: site::build_router(app.clone()),
            app,
            runtime: Arc::new(
                tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build().unwrap(),
            ),
            county: Id::from(uuid::Uuid::nil()),
            root: nowhere(),
            township: nowhere(),
            village: nowhere(),
            hamlet: nowhere(),
            hamlet_2: nowhere(),
            village_2: nowhere(),
            db,
            engine,
            url,
            data,
            clock,
            chance,
            admin: None,
            cluster: None,
            lease: None,
        }
    }

    /// With the county that every story finds, in an empty database.
    fn founded(mut self) -> Self {
        store::migrate::migrate(&self.db, None, self.now()).unwrap();
        self.county = self.id();
        self.put_county(self.county, "嘉禾县", None);
        self.root = self.put_place("429990000000", "嘉禾县", "JH", None);
        self.township = self.put_place("429990101000", "官桥镇", "GQ", Some(self.root));
        self.village = self.put_place("429990101201", "竹溪村", "ZX", Some(self.township));
        self.hamlet = self.put_place("429990101201-H01", "柳塆", "", Some(self.village));
        self.hamlet_2 = self.put_place("429990101201-H02", "石埠", "", Some(self.village));
        self.village_2 = self.put_place("429990101202", "梨园村", "LY", Some(self.township));
        self.activate("demo-county", 1, self.root, "2026-01-01");
        self
    }

    /// On a copy of that one's database.
    fn like(mut self, model: &Model) -> Self {
        self.county = model.county;
        [self.root, self.township, self.village, self.hamlet, self.hamlet_2, self.village_2] = model.places;
        *self.chance.0.lock().unwrap() = model.chance.clone();
        let serial = self.chance.1;
        self.db.read_blocking(model.county, move |tx| serial.advance_past_newest_audit_entry(tx)).unwrap();
        self
    }

    /// The same installation with other settings.
    pub fn app_with(&self, change: impl FnOnce(&mut AppDependencies)) -> App {
        let mut setup = setup(&self.db, &self.clock, &self.chance, &self.data);
        change(&mut setup);
        App::new(setup)
    }

    // ---- time and chance ----

    /// Moves the clock: `2026-04-12 19:30`, in the county's zone.
    pub fn at(&self, moment_text: &str) {
        self.clock.store(moment(&CountyTimeZone::china(), moment_text).millis(), Ordering::SeqCst);
    }
    /// Puts the clock to an instant, forward or back.
    pub fn put_clock(&self, to: Timestamp) {
        self.clock.store(to.millis(), Ordering::SeqCst);
    }
    /// The program ends and starts again: nothing that it held in memory is left.
    pub fn restart(&mut self) {
        self.db = Db::open(&DbOptions { url: self.url.clone(), threads: THREADS }).unwrap();
        self.app = self.app_with(|_| {});
        self.router = site::build_router(self.app.clone());
    }
    /// Serves with these outside services from now on.
    pub fn with_services(mut self, client: Arc<dyn app::connections::ServiceClient>) -> Self {
        self.app = self.app_with(|setup| setup.services = client);
        self.router = site::build_router(self.app.clone());
        self
    }
    /// Moves the clock by so many minutes.
    pub fn wait_minutes(&self, minutes: i64) {
        self.clock.fetch_add(minutes * 60_000, Ordering::SeqCst);
    }
    /// The present moment of the story.
    pub fn now(&self) -> Timestamp {
        Timestamp::from_millis(self.clock.load(Ordering::SeqCst))
    }
    /// Its legal day.
    pub fn today(&self) -> Day {
        CountyTimeZone::china().local_day_of(self.now())
    }
    /// Chance that is the same at every run.
    pub fn chance(&self) -> Seeded {
        self.chance.clone()
    }
    /// A fresh id of any kind.
    pub fn id<T>(&self) -> Id<T> {
        Id::generate(self.now(), &mut self.chance())
    }

    // ---- what there is ----

    /// One deed of the program in the town's county. It must succeed and make an entry.
    pub fn deed<T: Send + 'static>(
        &self,
        f: impl Fn(&mut UnitOfWork<'_, '_>) -> Result<T, Error> + Send + 'static,
    ) -> T {
        self.deed_in(self.county, f)
    }
    fn deed_in<T: Send + 'static>(
        &self,
        county: CountyId,
        f: impl Fn(&mut UnitOfWork<'_, '_>) -> Result<T, Error> + Send + 'static,
    ) -> T {
        let (now, today, chance) = (self.now(), self.today(), self.chance());
        let done = self.db.write_blocking(county, move |tx| {
            let mut chance = chance.clone();
            let mut deed = UnitOfWork::new(tx, Actor::ANONYMOUS_OR_SYSTEM, now, today, &mut chance);
            f(&mut deed).and_then(|value| deed.finish(value))
        });
        done.unwrap()
    }
    /// Writes something into the town's county and expects it to go well.
    pub fn write<T: Send + 'static>(
        &self,
        f: impl Fn(&mut Tx<'_>) -> Result<WriteOutcome<T>, Error> + Send + 'static,
    ) -> T {
        self.db.write_blocking(self.county, f).unwrap()
    }
    /// Reads something from the town's county.
    pub fn read<T: Send + 'static>(&self, f: impl Fn(&mut Tx<'_>) -> Result<T, Error> + Send + 'static) -> T {
        self.db.read_blocking(self.county, f).unwrap()
    }

    /// Another county of the installation, asked for under its own host name.
    pub fn put_county(&self, id: CountyId, name: &str, host: Option<&str>) {
        let row = self.build_county(id, name, host);
        self.deed_in(id, move |deed| store::people::county::insert(deed, &row));
    }

    fn build_county(&self, id: CountyId, name: &str, host: Option<&str>) -> County {
        County {
            id,
            name: name.to_owned(),
            division_code: "429990000000".to_owned(),
            zone: "Asia/Shanghai".to_owned(),
            host: host.map(str::to_owned),
            phone: Some("0715-6300000".to_owned()),
            demo: true,
            created_at: self.now(),
        }
    }

    /// A place below another; an empty `letters` means that numbers use those of the place above.
    pub fn put_place(&self, code: &str, name: &str, letters: &str, parent: Option<PlaceId>) -> PlaceId {
        let code = PlaceCode::parse(code).unwrap();
        let place = Place {
            id: self.id(),
            kind: code.inferred_kind(),
            code,
            name: name.to_owned(),
            abbreviation: PlaceAbbreviation::parse(letters),
            parent,
            valid_from: Day::new(2020, 1, 1).unwrap(),
            valid_until: None,
            became: None,
            listed_name: None,
            phone: None,
            declines_cashbook: false,
            version: 1,
        };
        let id = place.id;
        self.deed(move |deed| deed.insert(&place, AuditVerb::Create));
        id
    }

    /// Takes a rule pack into force at a place.
    pub fn activate(&self, pack: &str, version: u32, place: PlaceId, from: &str) {
        let activation =
            PackActivation { pack: pack.to_owned(), version, place, from: Day::parse(from).unwrap(), until: None };
        let activated = ActivationRecord { id: self.id(), activation, reason: None };
        self.deed(move |deed| deed.insert(&activated, AuditVerb::Activate));
        self.app.invalidate_rules(self.county);
    }

    /// A public matter, as a committee that opens one by itself makes it; its public number.
    pub fn public_matter(&self, place: PlaceId, title: &str) -> String {
        let draw = || PublicNumber {
            abbreviation: PlaceAbbreviation::parse("ZX").unwrap(),
            year: self.today().year(),
            serial: u32::try_from(self.chance().below(900_000)).unwrap() + 1,
        };
        // Among some dozens one number does come twice.
        let given = |number: &PublicNumber| {
            let shown = number.to_string();
            let sql = "SELECT COUNT(*) FROM matter WHERE county_id = $1 AND number = $2";
            self.read(move |tx| tx.fetch_number(sql, store::args![shown.as_str()])) > 0
        };
        let number = std::iter::repeat_with(draw).find(|number| !given(number)).unwrap();
        let shown = number.to_string();
        let matter = civic::lifecycle::matter::create_public_matter(
            self.id(),
            place,
            title,
            &[Category::Drainage],
            number,
            self.today(),
        )
        .unwrap();
        self.deed(move |deed| deed.insert(&matter, AuditVerb::Create));
        shown
    }

    /// A second county of the installation under its own host. Answers a maker of browsers that came from there: somebody signed in
    /// there in that post, whose cookie is then brought here.
    pub fn another_county(&self) -> impl Fn(StaffRole) -> Visitor + '_ {
        let id: CountyId = self.id();
        self.name_county(self.county, HOST);
        self.put_county(id, "云渡县", Some("other.test"));
        // A server that runs already looks for new counties after a while.
        self.wait_minutes(1);
        let code = PlaceCode::parse("429989000000").unwrap();
        let root = Place {
            id: self.id(),
            kind: code.inferred_kind(),
            code,
            name: "云渡县".to_owned(),
            abbreviation: PlaceAbbreviation::parse("YD"),
            parent: None,
            valid_from: Day::new(2020, 1, 1).unwrap(),
            valid_until: None,
            became: None,
            listed_name: None,
            phone: None,
            declines_cashbook: false,
            version: 1,
        };
        let place = root.id;
        self.deed_in(id, move |deed| deed.insert(&root, AuditVerb::Create));
        move |post| {
            let account: AccountId = self.id();
            let login = format!("far-{}", &account.uuid().simple().to_string()[14..]);
            let row =
                civic::people::account::create_staff_account(account, &login, "外县人", place, self.today()).unwrap();
            let standing = self.standing(account, post, place);
            let token = self.deed_in(id, move |deed| {
                deed.insert(&row, AuditVerb::Create)?;
                deed.insert(&standing, AuditVerb::Create)?;
                web::begin_session(deed.tx, account, None, SessionLifetime::Short, deed.now, deed.chance)
            });
            let there = self.visitor().at_host("other.test");
            there.set_cookie(web::SESSION_COOKIE, &token);
            let known = there.get("/record/export").status.as_u16();
            let expected =
                if matches!(post, StaffRole::Supervision | StaffRole::County | StaffRole::Auditor) { 200 } else { 403 };
            assert_eq!(known, expected, "the cookie works in its own county");
            let visitor = self.visitor();
            visitor.set_cookie(web::SESSION_COOKIE, &token);
            visitor
        }
    }

    /// Gives a county its host name.
    pub fn name_county(&self, id: CountyId, host: &str) {
        let host = host.to_owned();
        self.db
            .write_blocking(id, move |tx| {
                store::people::county::set_host(tx, Some(&host))?;
                Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Index, ()))
            })
            .unwrap();
    }

    fn standing(&self, account: AccountId, post: StaffRole, place: PlaceId) -> Appointment {
        Appointment {
            id: StandingId::from(self.id::<()>().uuid()),
            account,
            place,
            organisation: None,
            role: post,
            from: Day::new(2026, 1, 1).unwrap(),
            until: None,
            namesake_on: None,
            document: None,
        }
    }

    /// Seals what waits, as the worker does.
    pub fn seal(&self) {
        while self.write(store::record::seal::seal_pending) > 0 {}
    }

    // ---- who there is ----

    /// Somebody with a browser who is not signed in.
    pub fn visitor(&self) -> Visitor {
        let mut visitor = Visitor::new(self.router.clone(), self.runtime.clone(), HOST);
        if crate::simulator::recorder::is_recording() && self.engine == "sqlite" {
            visitor.scene = Some(Arc::new(Scene {
                app: self.app.clone(),
                county: self.county,
                places: [self.root, self.township, self.village, self.hamlet, self.hamlet_2, self.village_2],
            }));
        }
        visitor
    }

    /// A staff account that holds a post at a place since the beginning of the year.
    pub fn staff_account(&self, post: StaffRole, place: PlaceId) -> AccountId {
        let account: AccountId = self.id();
        let standing = self.standing(account, post, place);
        let login = format!("staff-{}", &account.uuid().simple().to_string()[14..]);
        let name = match post {
            StaffRole::County => "柳县官",
            StaffRole::Supervision => "柳监委",
            _ => "柳村官",
        };
        let row = civic::people::account::create_staff_account(account, &login, name, place, self.today()).unwrap();
        self.deed(move |deed| {
            deed.insert(&row, AuditVerb::Create)?;
            deed.insert(&standing, AuditVerb::Create)
        });
        account
    }

    /// Gives an account a further post.
    pub fn appoint(&self, account: AccountId, post: StaffRole, place: PlaceId) {
        let standing = self.standing(account, post, place);
        self.deed(move |deed| deed.insert(&standing, AuditVerb::Create));
    }

    /// The browser of a resident whom the village knows, signed in by a phone.
    pub fn resident(&self, resident: ResidentId) -> Visitor {
        let phone = format!("139{:08}", self.chance().below(100_000_000));
        let account = self.phone(&phone, &[resident]);
        self.session(account, Some(resident))
    }

    /// Somebody in a post at a place, signed in.
    pub fn staff(&self, post: StaffRole, place: PlaceId) -> Visitor {
        self.signed_in(self.staff_account(post, place))
    }

    /// A browser in which an account is signed in.
    pub fn signed_in(&self, account: AccountId) -> Visitor {
        self.session(account, None)
    }

    /// A browser in which an account is signed in for a resident.
    pub fn session(&self, account: AccountId, resident: Option<ResidentId>) -> Visitor {
        let (now, chance) = (self.now(), self.chance());
        let token = self.write(move |tx| {
            let token = web::begin_session(tx, account, resident, SessionLifetime::Long, now, &mut chance.clone())?;
            Ok(tx.commit_unaudited(UnauditedWriteReason::Session, token))
        });
        let visitor = self.visitor();
        visitor.set_cookie(web::SESSION_COOKIE, &token);
        visitor
    }

    // ---- what is measured ----

    /// The answer of `f`, and how many SQL statements it took.
    pub fn statements<T>(&self, f: impl FnOnce() -> T) -> (T, u64) {
        let before = self.db.statement_count();
        let value = f();
        (value, self.db.statement_count() - before)
    }

    /// Nothing of the record was altered.
    pub fn verify(&self) -> store::record::verify::VerifyReport {
        self.seal();
        store::record::verify::verify_county(&self.db, self.county).unwrap()
    }
}

impl Drop for Town {
    fn drop(&mut self) {
        let _ = std::fs::remove_dir_all(&self.data);
        if let Some((server, name)) = &self.admin {
            database_pool::drop_database(server, name);
        }
    }
}

/// Days that a story lets pass by the page of the demo move the story's own clock.
struct Passing(Arc<AtomicI64>);

impl DemoTimeSkip for Passing {
    fn days(&self) -> u32 {
        let since = self.0.load(Ordering::SeqCst) - moment(&CountyTimeZone::china(), BEGIN).millis();
        u32::try_from(since / 86_400_000).unwrap_or(0)
    }
    fn pass(&self, before: u32, more: u32) -> std::io::Result<bool> {
        if self.days() == before {
            self.0.fetch_add(i64::from(more) * 86_400_000, Ordering::SeqCst);
        }
        Ok(true)
    }
}

fn setup(db: &Db, clock: &Arc<AtomicI64>, chance: &Seeded, data: &Path) -> AppDependencies {
    let (clock, passing, chance) = (clock.clone(), clock.clone(), chance.clone());
    AppDependencies {
        serial: chance.1,
        db: db.clone(),
        files: store::files::FileStore::open(&data.join("files")).unwrap(),
        clock: Arc::new(move || Timestamp::from_millis(clock.load(Ordering::SeqCst))),
        chance: Arc::new(move |bytes| chance.clone().fill(bytes)),
        base_url: format!("https://{HOST}"),
        demo: true,
        passage: Some(Arc::new(Passing(passing))),
        behind_proxy: false,
        has_gateway: true,
        provider: None,
        services: Arc::new(installation::connection_client::HttpServiceClient::default()),
        program: env!("CARGO_BIN_EXE_wugong").into(),
        footer_links: Vec::new(),
        staff_access: Default::default(),
        log: Default::default(),
        open311: Arc::new(wugong::open311::Open311Client::new(Vec::new())),
        secret: SECRET,
        packs: PACKS.clone(),
        data: data.to_owned(),
        fonts: pdf::document::SYSTEM_FONT_FOLDERS.iter().filter(|_| has_fonts()).map(PathBuf::from).collect(),
    }
}

/// Reads `2026-04-12 19:30` in the county's zone.
fn moment(zone: &CountyTimeZone, text: &str) -> Timestamp {
    let (day, time) = text.split_once(' ').unwrap_or((text, "12:00"));
    let (hour, minute) = time.split_once(':').unwrap();
    zone.instant_at(Day::parse(day).unwrap(), hour.parse().unwrap(), minute.parse().unwrap())
}
