//! The short ways from a page or a sweep into the database. Forms write through [`super::once`].

use super::{App, Error, Result, Visit};
use civic::people::standing::Post;
use store::people::county::County;
use store::{Deed, Occasion, Quiet, Tx};

impl Visit {
    /// Reads in one transaction of the visited county.
    pub fn read<T, F>(&self, f: F) -> impl Future<Output = Result<T>>
    where
        F: Fn(&mut Tx<'_>) -> Result<T> + Send + 'static,
        T: Send + 'static,
    {
        self.app.db().read(self.county.id, f)
    }

    /// A deed of the reader that has no form key, such as a sign-in. `quiet` is the reason in case it makes no entry.
    pub fn deed<T, F>(&self, post: Option<Post>, quiet: Quiet, f: F) -> impl Future<Output = Result<T>>
    where
        F: Fn(&mut Deed<'_, '_>) -> Result<T> + Send + 'static,
        T: Send + 'static,
    {
        let (app, occasion) =
            (self.app.clone(), Occasion { actor: self.actor(post), now: self.now, today: self.today, quiet });
        self.app.db().write(self.county.id, occasion.deed(move || app.chance(), f))
    }
}

impl App {
    /// A deed of the program itself. It blocks, and it may find nothing to write.
    pub fn deed<T, F>(&self, county: &County, f: F) -> Result<T>
    where
        F: Fn(&mut Deed<'_, '_>) -> Result<T> + Send + 'static,
        T: Send + 'static,
    {
        let (app, occasion) = (self.clone(), Occasion::unattended(self.now(), &Self::zone(county)));
        self.db().write_now(county.id, occasion.deed(move || app.chance(), f))
    }

    /// One step of a sweep; answers whether it was taken. If somebody wrote in between, the next sweep tries again.
    pub fn step<T, F>(&self, county: &County, f: F) -> Result<bool>
    where
        F: Fn(&mut Deed<'_, '_>) -> Result<T> + Send + 'static,
        T: Send + 'static,
    {
        match self.deed(county, f) {
            Ok(_) => Ok(true),
            Err(Error::Refused(_) | Error::Store(store::Error::Clash | store::Error::Missing)) => Ok(false),
            Err(error) => Err(error),
        }
    }
}
