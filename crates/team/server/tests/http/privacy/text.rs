//! Erasure in every column of text, and what an export shows of a persona that its member has lost.

use std::collections::BTreeSet;

use domain::Mutation;
use domain::id::{PersonaId, PostId};
use domain::mutation::Since;
use domain::people::PersonaText;
use domain::post::Draft;
use domain::team::Personas;
use jiff::Timestamp;
use ledger::store::Sql;
use serde_json::json;
use server::at_rest::columns;
use server::privacy::map::TABLES;
use server::privacy::text::{COLUMNS, Erasure, Form};
use uuid::Uuid;
use wire::push::Envelope;

use super::{Bakery, NAME, applied, bakery, dump, erases, export, post, schema};
use crate::both;
use crate::organisations::{ORG, draft, id, push};
use crate::rest::Client;
use crate::stage::{Desktop, Stage, Store};

/// Each column's name and type, and whether a new row needs a value for it.
async fn columns_of(stage: &Stage, table: &str) -> Vec<(String, String, bool)> {
    let sql = match stage.store {
        Store::Sqlite => r#"SELECT name, lower(type), "notnull" AND dflt_value IS NULL FROM pragma_table_info($1)"#,
        Store::Postgres => {
            "SELECT column_name::text, data_type::text, is_nullable = 'NO' AND column_default IS NULL \
             FROM information_schema.columns WHERE table_schema = current_schema() AND table_name = $1"
        }
    };
    server::ask!(&stage.app.database, c => sqlx::query_as(sql).bind(table).fetch_all(c).await.unwrap())
}

fn erasure_of(table: &str, column: &str) -> Option<Erasure> {
    COLUMNS.iter().find(|(name, columns, _)| *name == table && columns.contains(&column)).map(|row| row.2)
}

both!(every_text_column_says_how_it_is_erased, |store| {
    let (stage, mut declared) = (Stage::new(store).await, 0);
    for table in schema(&stage).await.keys() {
        for (column, kind, _) in columns_of(&stage, table).await {
            let Some(erasure) = erasure_of(table, &column) else {
                let is_text = !["blob", "bytea", "uuid", "integer", "bigint", "boolean"].contains(&kind.as_str());
                assert!(
                    !is_text && !column.contains("sealed"),
                    "add {table}.{column} to server::privacy::text::COLUMNS"
                );
                continue;
            };
            declared += 1;
            assert_eq!(
                columns::ALL.iter().any(|known| known.table == table && known.name == column),
                matches!(erasure, Erasure::Encrypted(_) | Erasure::Inbox | Erasure::Figures),
                "{table}.{column}"
            );
            let mapped = TABLES.iter().find(|known| known.name == table).unwrap();
            let goes = !mapped.person.is_empty() || mapped.by_email || table == "person";
            assert!(goes || !matches!(erasure, Erasure::OwnRow), "nothing deletes {table}.{column}");
        }
    }
    assert_eq!(declared, COLUMNS.iter().map(|row| row.1.len()).sum::<usize>(), "a column is listed twice, or is gone");
});

/// Adds a row of Ada's that names Ben in every column that people write. Returns what should be left of those texts.
async fn plant(stage: &Stage, ada: &Desktop, table: &str) -> Vec<String> {
    let (mut names, mut values, mut left) = (Vec::new(), Vec::new(), Vec::new());
    for (column, kind, is_needed) in columns_of(stage, table).await {
        let bytes = |id: Uuid| format!("{}'{}'", if kind == "blob" { "x" } else { "" }, id.simple());
        let text = format!("{table}.{column}は{}です", NAME.to_uppercase());
        let value = match (erasure_of(table, &column), column.as_str(), kind.as_str()) {
            (Some(Erasure::Scrub(form, _) | Erasure::Encrypted(form)), ..) => {
                // a queued audit event may leave its table at any moment
                let stays = !matches!(form, Form::Address(_)) && table != "witnessed";
                left.extend(stays.then(|| format!("{table}.{column}は[removed]です")));
                match form {
                    Form::Json => format!(r#"'{{"name":"{}"}}'"#, text.replace(' ', r"\u0020")),
                    _ => format!("'{text}'"),
                }
            }
            (_, "organisation_id", _) => bytes(ORG.parse().unwrap()),
            _ if !is_needed => continue,
            (_, "person_id" | "created_by", _) => bytes(ada.person.parse().unwrap()),
            (.., "blob" | "bytea" | "uuid") => bytes(id(77)),
            (.., "text") => "''".to_owned(),
            (.., "boolean") => "false".to_owned(),
            _ if column.ends_with("at") => "4000000000001".to_owned(),
            _ => "1".to_owned(),
        };
        names.push(column);
        values.push(value);
    }
    stage.execute(format!("INSERT INTO {table} ({}) VALUES ({})", names.join(", "), values.join(", ")).leak()).await;
    left
}

async fn refusals_quote_ben(stage: &Stage) {
    let answer = json!({ "s": "rejected", "code": "breaks_rules", "msg": NAME, "detail": [NAME] }).to_string();
    let (sql, mut tx) =
        ("UPDATE ledger_receipt SET answer = $1", stage.app.store.inner().write(ORG.parse().unwrap()).await.unwrap());
    match tx.sql().await.unwrap() {
        Sql::Sqlite(connection) => drop(sqlx::query(sql).bind(answer).execute(connection).await.unwrap()),
        Sql::Postgres(connection) => drop(sqlx::query(sql).bind(answer).execute(connection).await.unwrap()),
    }
    tx.commit().await.unwrap();
}

both!(an_erased_name_is_in_no_column_refusal_or_unsent_work, |store| {
    let stage = Stage::new(store).await;
    let Some(Bakery { ada, ben, .. }) = bakery(&stage).await else { return };
    let api = Client::new(&stage, &ada.access);
    let link = json!({ "name": format!("For {NAME}"), "accounts": [api.manual_identity("bakery").await] });
    let create_link = format!("POST /organizations/{ORG}/client-links");
    api.with(&create_link, &[("idempotency-key", "once")], link.clone()).await.is(201);
    let unsent = [Envelope::seal(1, id(4), Timestamp::UNIX_EPOCH, &post(4, &format!("Unsent to {NAME}"))).unwrap()];
    api.send(&format!("POST /v1/orgs/{ORG}/quarantine"), json!({ "client": id(4), "mutations": unsent })).await.is(204);
    let stale = [Mutation::EditDraft { post: PostId::new(id(1)), read: 9, draft: draft(NAME), since: None }];
    assert_eq!(push(&stage, &ada, 5, 1, &stale).await.1["results"][0]["s"], "rejected");
    refusals_quote_ben(&stage).await;
    assert!(push(&stage, &ada, 5, 1, &stale).await.1.to_string().contains(NAME));

    let mut left = vec!["for [removed]".to_owned(), "unsent to [removed]".to_owned()];
    let written = COLUMNS.iter().filter(|row| matches!(row.2, Erasure::Scrub(..) | Erasure::Encrypted(_)));
    let mut planted = BTreeSet::new();
    // other rows refer to these three
    for table in ["device", "session", "push_subscription"].into_iter().chain(written.map(|row| row.0)) {
        if planted.insert(table) {
            left.extend(plant(&stage, &ada, table).await);
        }
    }
    assert_eq!(erases(&stage, &ben, false).await.0, 204);

    let stored = dump(&stage).await;
    left.retain(|text| !stored.contains(text));
    assert!(left.is_empty(), "{left:?}");
    for text in [
        stored,
        export(&stage, &ada, &format!("/organizations/{ORG}/export")).await,
        export(&stage, &ada, "/me/export").await,
        push(&stage, &ada, 5, 1, &stale).await.1.to_string(),
        api.with(&create_link, &[("idempotency-key", "once")], link).await.is(201).to_string(),
    ] {
        assert_eq!(text.to_lowercase().lines().find(|line| line.contains("quastenflosser")), None);
    }
});

both!(a_members_export_leaves_out_a_lost_persona_and_the_owners_has_it, |store| {
    let stage = Stage::new(store).await;
    let Some(Bakery { ada, ben, .. }) = bakery(&stage).await else { return };
    let [cafe, gym] = [20, 21].map(|number| PersonaId::new(id(number)));
    let add = |persona| Mutation::AddPersona {
        persona,
        text: PersonaText { name: "Client".into(), ..PersonaText::default() },
    };
    applied(&stage, &ada, 3, &[add(cafe), add(gym)]).await;
    let of = |persona, text: &str| Draft { persona: Some(persona), ..draft(text) };
    let since = Some(Box::new(Since::exactly(draft("Dumbbell"))));
    let written = [
        Mutation::CreatePost { post: PostId::new(id(30)), draft: of(cafe, "Espresso") },
        post(31, "Dumbbell"),
        Mutation::EditDraft { post: PostId::new(id(31)), read: 1, draft: of(gym, "Kettlebell"), since },
    ];
    applied(&stage, &ben, 4, &written).await;
    let has = |text: String| ["espresso", "dumbbell", "kettlebell"].map(|word| text.contains(word));
    assert_eq!(has(export(&stage, &ben, "/me/export").await), [true; 3]);

    let (person, personas) = (ben.person.parse().unwrap(), Personas::Only([cafe].into()));
    applied(&stage, &ada, 5, &[Mutation::GrantPersonas { person, personas, view_only: BTreeSet::new() }]).await;
    assert_eq!(has(export(&stage, &ben, "/me/export").await), [true, false, false]);
    assert_eq!(has(export(&stage, &ada, &format!("/organizations/{ORG}/export")).await), [true; 3]);
});
