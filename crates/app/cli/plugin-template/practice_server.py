"""A small notes service to try the plug-in against: python3 practice_server.py PORT"""

import itertools
import json
import sys
from datetime import datetime, timezone
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

PORT = int(sys.argv[1]) if len(sys.argv) > 1 else 8787
IDS = itertools.count(1)
NOTES: dict[str, dict[str, str]] = {}


class Handler(BaseHTTPRequestHandler):
    def route(self, body: bytes) -> tuple[int, object]:
        request, note = f"{self.command} {self.path}", self.path.rpartition("/")[2]
        if request == f"GET /notes/{note}" and note in NOTES:
            return 200, NOTES[note]
        if self.path.startswith("/api/") and self.headers["Authorization"] != "Bearer practice-token":
            return 401, {"message": "The token is wrong."}
        if request == "GET /api/me":
            return 200, {"id": 1, "username": "ada"}
        if request == "GET /api/notes":
            return 200, list(NOTES.values())
        if request == "POST /api/notes":
            note, now = str(next(IDS)), datetime.now(timezone.utc).isoformat()
            url = f"http://127.0.0.1:{PORT}/notes/{note}"
            NOTES[note] = {"id": note, "url": url, "text": json.loads(body)["text"], "created_at": now}
            return 201, NOTES[note]
        if request == f"DELETE /api/notes/{note}" and note in NOTES:
            return 200, NOTES.pop(note)
        return 404, {"message": "Not found."}

    def respond(self) -> None:
        status, reply = self.route(self.rfile.read(int(self.headers["Content-Length"] or 0)))
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(json.dumps(reply).encode())

    do_HEAD = do_GET = do_POST = do_DELETE = respond


with ThreadingHTTPServer(("127.0.0.1", PORT), Handler) as server:
    print(f"Listening on http://127.0.0.1:{PORT}", flush=True)
    server.serve_forever()
