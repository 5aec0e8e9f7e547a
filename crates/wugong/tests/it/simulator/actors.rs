//! The people of a state. Posts that the story left empty are filled when somebody needs them.

use super::plan::pick;
use super::run::{Actor, Run};
use civic::id::{AccountId, PlaceId, ResidentId};
use civic::people::standing::StaffRole;
use civic::token::StrEnum;
use uuid::Uuid;

pub const CURRENT_RESIDENTS: &str =
    "SELECT DISTINCT resident_id FROM membership WHERE county_id = $1 AND until_day IS NULL";

impl Run {
    fn name_actor(&self, name: &str, signed_in: &crate::page::Visitor) -> Actor {
        let visitor = signed_in.at_host(&self.request.host);
        signed_in.cookies().iter().for_each(|(name, value)| visitor.set_cookie(name, value));
        Actor { name: name.to_owned(), visitor }
    }

    pub fn anybody(&self) -> Actor {
        self.name_actor("a visitor", &self.town.visitor())
    }

    pub fn sender(&self) -> Actor {
        Actor { name: "the story's sender".to_owned(), visitor: self.request.sender(&self.town) }
    }

    pub fn sign_in(&self, name: &str, account: AccountId) -> Actor {
        self.name_actor(name, &self.town.signed_in(account))
    }

    pub fn resident(&self, seed: u64) -> Option<Actor> {
        let (id,): (ResidentId,) = pick(seed, self.query(CURRENT_RESIDENTS))?;
        Some(self.sign_in_resident(id))
    }

    pub fn sign_in_resident(&self, id: ResidentId) -> Actor {
        self.name_actor("a resident", &self.town.resident(id))
    }

    pub fn sign_in_by_new_card(&mut self, name: &str, resident: ResidentId) -> Option<Actor> {
        let card = self.town.card(resident);
        let actor = Actor { name: name.to_owned(), ..self.anybody() };

        let form = self.visit(&actor, "/sign-in?by=card")?.form("/sign-in/card");
        form.set("card", &card).send().status.is_redirection().then_some(actor)
    }

    /// Follows mergers.
    pub fn find_successor(&self, id: PlaceId) -> PlaceId {
        self.town.read(move |tx| tx.get(id)).became.map_or(id, |next| self.find_successor(next))
    }

    pub fn find_code(&self, id: PlaceId) -> String {
        self.town.read(move |tx| tx.get(id)).code.to_string()
    }

    pub fn find_village_code(&self) -> String {
        self.find_code(self.find_successor(self.town.village))
    }

    /// The place at which a post is held that serves `place`.
    pub fn find_seat(&self, post: StaffRole, place: PlaceId) -> PlaceId {
        let column = match post {
            StaffRole::County | StaffRole::Auditor => "root_id",
            StaffRole::Township => "COALESCE(township_id, id)",
            _ => "COALESCE(village_id, id)",
        };
        let sql = super::intern(&format!("SELECT {column} FROM place WHERE county_id = $1 AND id = $2"));
        let place = self.find_successor(place);
        self.town.read(move |tx| tx.fetch_one::<(PlaceId,)>(sql, store::args![place])).0
    }

    /// One of the post's holders but `barred`, or else a new one.
    pub fn holder(&self, post: StaffRole, place: PlaceId, barred: Option<Uuid>, seed: u64) -> Actor {
        let seat = self.find_seat(post, place);
        let holders: Vec<(AccountId, PlaceId, String)> = self.query(
            "SELECT s.account_id, s.place_id, s.post FROM standing s JOIN account a ON a.county_id = $1 AND a.id = s.account_id
             WHERE s.county_id = $1 AND a.state = 'active' AND s.from_day <= $2 AND (s.until_day IS NULL OR s.until_day >= $2) ORDER BY s.id",
        );

        // Nobody checks their own committee.
        let is_on_committee = |account| holders.iter().any(|holder| holder.0 == account && holder.2 == "committee");
        let fitting = holders
            .iter()
            .filter(|holder| (holder.1, &*holder.2) == (seat, post.as_str()) && Some(holder.0.uuid()) != barred)
            .filter(|holder| post != StaffRole::Supervision || !is_on_committee(holder.0));

        let account = pick(seed, fitting).map_or_else(|| self.town.staff_account(post, seat), |holder| holder.0);
        self.sign_in(&format!("the {}", post.as_str()), account)
    }

    /// A holder of the post that serves the story's village.
    pub fn staff(&self, post: StaffRole, seed: u64) -> Actor {
        self.holder(post, self.town.village, None, seed)
    }
}
