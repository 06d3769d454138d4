use plugin_sdk::*;

struct Plugin;

export!(destination: Plugin);

impl Destination for Plugin {
    fn connect(_: &Context) -> Result<Vec<Account>> {
        let me: Value = Request::get("/api/me").fetch()?;
        Ok(vec![Account { id: me["id"].id()?, handle: me["username"].text().into(), ..Account::default() }])
    }

    /// Returns the request unsent. Sendoff sends it when the post is due.
    fn prepare(_: &Context, post: &Post) -> Result<Request> {
        Ok(Request::post("/api/notes").json(json!({ "text": post.text })))
    }

    fn published(_: &Context, _: &Sent, response: &Response) -> Result<Remote> {
        remote(&response.success()?.json()?)
    }

    /// Runs if the response was lost.
    fn look_up(_: &Context, sent: &Sent) -> Result<Vec<Remote>> {
        let notes: Vec<Value> = Request::get("/api/notes").fetch()?;
        notes
            .iter()
            .filter(|note| note["text"] == sent.request.json_body()["text"])
            .filter(|note| parse_time(note["created_at"].text()) >= Some(sent.earliest()))
            .map(remote)
            .collect()
    }
}

fn remote(note: &Value) -> Result<Remote> {
    Ok(Remote { id: note["id"].id()?, url: note["url"].text().into() })
}
