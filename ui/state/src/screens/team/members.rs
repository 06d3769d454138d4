use contract::teams::{MemberView, Team};
use domain::team::Role;

/// What the person of this computer may do with a member.
#[derive(Debug, PartialEq, Eq)]
pub struct May {
    /// The roles that can be given to them.
    pub roles: Vec<Role>,
    pub remove: bool,
}

impl May {
    pub fn of(team: &Team, member: &MemberView) -> Self {
        let mine = member.person == team.me;
        let owners = team.members.iter().filter(|member| member.role == Role::Owner).count();
        // an organisation always has an owner
        let last_owner = member.role == Role::Owner && owners <= 1;
        if last_owner || !team.role.may_manage_members() || !team.role.may_change(member.role) {
            return Self { roles: Vec::new(), remove: false };
        }
        // nobody raises their own role
        let fits = |role: &Role| team.role.may_change(*role) && (!mine || *role >= member.role);
        // one leaves by oneself, and is told what that means
        let all = Role::ALL.into_iter().chain(team.roles.iter().map(|own| Role::Own(own.id)));
        Self { roles: all.filter(|role| member.role.can_become(*role)).filter(fits).collect(), remove: !mine }
    }

    pub const fn change(&self) -> bool {
        !self.roles.is_empty()
    }
}

#[cfg(test)]
mod tests {
    use contract::teams::Sync;
    use domain::id::OrganisationId;
    use domain::id::PersonId;
    use domain::team::Personas;
    use jiff::Timestamp;
    use uuid::Uuid;

    use super::*;

    fn person(number: u128) -> PersonId {
        PersonId::new(Uuid::from_u128(number))
    }

    fn member(number: u128, role: Role) -> MemberView {
        let joined_at = Timestamp::UNIX_EPOCH;
        MemberView {
            person: person(number),
            name: format!("P{number}"),
            role,
            personas: Personas::All,
            view_only: Default::default(),
            joined_at,
            away: None,
        }
    }

    fn team(me: u128, roles: &[Role]) -> Team {
        let members: Vec<MemberView> = (1..).zip(roles).map(|(number, role)| member(number, *role)).collect();
        let role = members.iter().find(|member| member.person == person(me)).map(|member| member.role).unwrap();
        Team {
            organisation: OrganisationId::new(Uuid::from_u128(9)),
            server: "https://teams.example".into(),
            name: "Bakery".into(),
            me: person(me),
            role,
            roles: Vec::new(),
            members,
            former: Vec::new(),
            sync: Sync::Starting,
            live: true,
            waiting: Vec::new(),
            waiting_count: 0,
            files: Vec::new(),
            files_count: 0,
            attention: Vec::new(),
        }
    }

    fn may(team: &Team, at: usize) -> (Vec<Role>, bool) {
        let May { roles, remove } = May::of(team, &team.members[at]);
        (roles, remove)
    }

    #[test]
    fn what_a_role_forbids_is_not_offered() {
        use Role::{Administrator, Approver, Creator, Owner, Viewer};
        let all = team(2, &[Owner, Administrator, Creator]);
        assert_eq!(may(&all, 0), (vec![], false), "an administrator does not touch owners");
        assert_eq!(
            may(&all, 1),
            (vec![Administrator, Approver, Creator, Viewer], false),
            "one's own role only goes down"
        );
        assert_eq!(may(&all, 2), (vec![Administrator, Approver, Creator, Viewer], true));
        let of_owner = team(1, &[Owner, Administrator]);
        assert_eq!(may(&of_owner, 0), (vec![], false), "the only owner stays one");
        assert_eq!(may(&of_owner, 1), (vec![Owner, Administrator, Approver, Creator, Viewer], true));
        let two = team(1, &[Owner, Owner]);
        assert_eq!(may(&two, 0), (vec![Owner, Administrator, Approver, Creator, Viewer], false));
        let of_creator = team(2, &[Owner, Creator]);
        assert!((0..2).all(|at| may(&of_creator, at) == (vec![], false)));
    }
}
