"""A dishonest node for lying_node.sh: lying_proxy.py PORT NODE_PORT

It passes requests on to a real node, and tells the lie that the file `lie` names. That file may also name a batch.
"""
import base64
import http.client
import json
import re
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

last_outcome = {}
redemptions = {}


def forward(request, path, body):
    connection = http.client.HTTPConnection("127.0.0.1", int(sys.argv[2]))
    connection.request(request.command, path, body, dict(request.headers))
    reply = connection.getresponse()
    return reply.status, reply.read().decode()


def lie_about_command(request, lie, body):
    payload = json.loads(base64.b64decode(json.loads(body)["payload"]))
    invented = {"command": payload["id"], "type": payload["type"], "outcome": "applied", "leaf_index": 1}
    if lie in ("swallow", "uncertified"):
        return 200, {**invented, "certified": lie == "swallow"}
    if lie == "used":
        return 409, {"code": "voucher_used", "retryable": False, "detail": "\x1b" + 3_000 * " " + "sold"}
    if lie == "replay":
        return 200, {**invented, "certified": True, "receipt": last_outcome["receipt"]}
    status, text = forward(request, request.path, body)
    reply = json.loads(text)
    if lie == "no_quorum":
        reply["receipt"]["proof"] = re.sub(r"— \S+/wallet \S+\n", "", reply["receipt"]["proof"])
    elif lie == "changed_leaf":
        reply["receipt"]["leaf"] = reply["receipt"]["leaf"].replace('"pos":0', '"pos":1')
    elif lie == "more_points":
        reply["result"]["points"] += "0"
    elif lie == "more_goods":
        reply["result"].update(offer="cafe.cake", quantity=5)
    elif lie == "refused":
        refused = {**reply, "outcome": "refused"}
        return 409, {"code": "redemption_state", "retryable": False, "recorded": True, "outcome": refused}
    elif lie == "status_200":
        return 200, reply
    elif status == 200:
        last_outcome.update(reply)
    return status, reply


def lie_about_many(request, body):
    invented = {"outcome": "applied", "leaf_index": 1, "certified": True}
    if request.path.startswith("/v1/activities"):
        return 200, invented
    return 200, {"answers": [{"status": 200, "body": invented} for _ in json.loads(body)["commands"]]}


def lie_about_read(request, lie, batch):
    if lie == "other_batch" and (asked := re.match(r"/v1/activities/(\w+)", request.path)):
        status, text = forward(request, request.path.replace(asked[1], batch), None)
        return status, text.replace(batch, asked[1])
    path = f"/v1/activities/{batch}/records" if lie == "other_records" and "/records" in request.path else request.path
    status, text = forward(request, path, None)
    if path.startswith("/v1/redemptions/"):  # the real node refuses a read grant for another ledger or shop
        status, text = redemptions[path] = redemptions[path] if lie.startswith("other_") else (status, text)
    if lie == "capped" and "/records" in path:
        text = re.sub(r'"outcome":"counted","ug":"\d+"', '"outcome":"capped","ug":"0"', text, count=1)
    elif lie == "stalled" and path.startswith("/v1/redemptions/"):
        status, text = 503, "{}"
    elif lie == "unused":
        text = re.sub(r'"used_at":\d+', '"used_at":null', text)
    elif lie == "relabel":
        text = text.replace('"quantity":1,', '"quantity":5,')
    elif lie == "retitle" and path.startswith("/v1/redemptions/"):
        text = text.replace('"Coffee"', '"Cake"')
    elif lie == "withhold" and path.startswith("/v1/redemptions/"):
        text = text.replace('"Coffee"', '"***"')
    elif lie == "controls" and path == "/v1/ledger":
        text = text.replace('"origin":"', r'"origin":"\r\u001b[2K\u009bsold ')
    elif lie == "controls":
        text = r'{"\nsold":1,"\nsold":2}'
    elif lie == "other_shop" and path.startswith("/v1/keys/"):
        text = text.replace('"owner":"cafe"', '"owner":"metro"')
    elif lie == "other_ledger" and path == "/v1/ledger":
        text = text.replace(json.loads(text)["ledger"], "1" * 64)
    return status, text


class Proxy(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def reply(self, status, text):
        self.send_response(status)
        self.send_header("Content-Length", str(len(text.encode())))
        self.end_headers()
        self.wfile.write(text.encode())

    def do_GET(self):
        lie, _, batch = Path("lie").read_text().strip().partition(" ")
        self.reply(*lie_about_read(self, lie, batch))

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        lie = Path("lie").read_text().strip()
        if "dry_run" in self.path or not (self.path.startswith("/v1/commands") or lie == "swallow"):
            return self.reply(*forward(self, self.path, body))
        if self.path.startswith("/v1/commands"):
            status, reply = lie_about_command(self, lie, body)
        else:
            status, reply = lie_about_many(self, body)
        self.reply(status, json.dumps(reply))

    def log_message(self, *_):
        pass


ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Proxy).serve_forever()
