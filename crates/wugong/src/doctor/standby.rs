//! A database address with several hosts: whether a failover would find a standby that has every acknowledged write.

use super::Findings;
use crate::installation;
use crate::settings::Settings;
use store::Engine;
use store::about::Role;

const WHAT: &str = "standby";

/// Says nothing of an address with one host. An unreadable address is the finding of the database.
pub(super) fn examine(f: &mut Findings, settings: &Settings) {
    if installation::engine_of(settings) != Engine::Postgres {
        return;
    }
    let mut answered = Vec::new();
    for (host, role) in store::about::roles(&settings.database).unwrap_or_default() {
        match role {
            Ok(role) => answered.push((host, role)),
            Err(error) => {
                f.look(WHAT, format!("{host}: {error}"), "bring it back as a standby, or take it out of `database`")
            }
        }
    }
    judge(f, &answered);
}

fn judge(f: &mut Findings, answered: &[(String, Role)]) {
    let (primaries, standbys): (Vec<_>, Vec<_>) = answered.iter().partition(|(_, role)| role.primary);
    for (host, _) in &standbys {
        f.good(WHAT, format!("{host} answers and is read-only"));
    }
    let Some((host, role)) = primaries.first() else {
        if !standbys.is_empty() {
            f.wrong(WHAT, "no host takes writes", "start the primary, or switch it off for good and promote a standby");
        }
        return;
    };
    if let Some((other, _)) = primaries.iter().find(|(_, other)| other.started != role.started) {
        let todo = "stop the old primary at once: what is written there is missing on the other";
        f.wrong(WHAT, format!("both {host} and {other} take writes"), todo);
    } else if !role.synchronous {
        let todo =
            "set synchronous_standby_names, and synchronous_commit = on: a failover can lose acknowledged writes";
        f.look(WHAT, format!("{host} takes writes and waits for no standby"), todo);
    } else if !role.followed {
        let todo = "start the standby, or empty synchronous_standby_names: no form is answered meanwhile";
        f.wrong(WHAT, format!("{host} waits for a standby, and none is connected"), todo);
    } else {
        f.good(WHAT, format!("{host} takes writes and waits for a standby"));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::doctor::Grade;

    #[test]
    fn the_hosts_are_judged_by_what_a_failover_would_keep() {
        let host = |started: &str, primary: bool, synchronous: bool, followed: bool| {
            (started.to_owned(), Role { primary, started: started.to_owned(), synchronous, followed })
        };
        let (primary, standby) = (host("a", true, true, true), host("b", false, false, false));
        for (hosts, grade, found) in [
            (vec![standby.clone(), primary.clone()], Grade::Good, "a takes writes and waits for a standby"),
            (vec![primary.clone(), primary.clone()], Grade::Good, "a takes writes and waits for a standby"),
            (vec![primary, host("b", true, false, false)], Grade::Wrong, "both a and b take writes"),
            (
                vec![host("a", true, false, true), standby.clone()],
                Grade::Look,
                "a takes writes and waits for no standby",
            ),
            (vec![host("a", true, true, false)], Grade::Wrong, "a waits for a standby, and none is connected"),
            (vec![standby], Grade::Wrong, "no host takes writes"),
        ] {
            let mut f = Findings::default();
            judge(&mut f, &hosts);
            let last = f.0.last().unwrap();
            assert_eq!((last.grade, last.found.as_str()), (grade, found));
        }
    }
}
