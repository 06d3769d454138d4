"""localstripe on 127.0.0.1. Prints READY and its port, and ends with its standard input.

localstripe keeps the customers, cards, subscriptions and invoices, and signs and sends the webhooks. This file adds
what it lacks: prices, Checkout, the customer portal and pending updates. It also refuses any request that doesn't fit
the request types in Stripe's own library, which are generated from Stripe's OpenAPI specification.

Tests act as the customer or as Stripe through these routes:

    POST /_config/checkout/SESSION     card=NUMBER
    POST /_config/portal/CUSTOMER      action=renew (with card=NUMBER), cancel, cancel_classic, require_3ds or end
    POST /_config/invoice/SUBSCRIPTION confirms the payment of a pending update
    GET  /_config/events?secret=S&t=T  every event so far, signed by Stripe's library
"""

import asyncio
import importlib
import json
import re
import sys
import time
import types
import typing
from typing import Any

import stripe
from aiohttp import web
from localstripe import resources, server
from localstripe.errors import UserError
from localstripe.webhooks import schedule_webhook

Json = dict[str, Any]

REQUESTS = [
    ("POST", r"/v1/customers", "_customer_create_params.CustomerCreateParams"),
    ("GET", r"/v1/subscriptions", "_subscription_list_params.SubscriptionListParams"),
    ("POST", r"/v1/subscriptions/\w+", "_subscription_update_params.SubscriptionUpdateParams"),
    ("DELETE", r"/v1/subscriptions/\w+", "_subscription_cancel_params.SubscriptionCancelParams"),
    ("POST", r"/v1/checkout/sessions", "checkout._session_create_params.SessionCreateParams"),
    ("POST", r"/v1/checkout/sessions/\w+/expire", "checkout._session_expire_params.SessionExpireParams"),
    ("POST", r"/v1/billing_portal/sessions", "billing_portal._session_create_params.SessionCreateParams"),
]
PRICES = [("price_paid_month", 1200, "month"), ("price_paid_year", 12000, "year")]

sessions: dict[str, Json] = {}
pending_updates: dict[str, Json] = {}
customers_with_3ds: set[str] = set()


def fits(value: object, hint: object) -> bool:
    """Whether a decoded form value has the type that Stripe's library declares."""
    origin, arguments = typing.get_origin(hint), typing.get_args(hint)
    if hasattr(hint, "__required_keys__"):
        fields = typing.get_type_hints(hint, localns={"StripeContext": str, **vars(typing)})
        return isinstance(value, dict) and all(key in fields and fits(value[key], fields[key]) for key in value)
    if origin in (typing.Union, types.UnionType):
        # the library adds `str` to each enumeration, for values newer than itself
        closed = any(typing.get_origin(one) is typing.Literal and typing.get_args(one) != ("",) for one in arguments)
        return any(fits(value, one) for one in arguments if not (closed and one is str))
    if origin is typing.Literal:
        return value in arguments
    if origin is list:
        return isinstance(value, list) and all(fits(item, arguments[0]) for item in value)
    if origin is dict:
        return isinstance(value, dict)
    if hint is bool:
        return value in ("true", "false")
    return isinstance(value, str) and (hint is str or (hint is int and value.isdigit()))


@web.middleware
async def by_the_specification(request: web.Request, handler: typing.Callable[..., Any]) -> web.StreamResponse:
    if not request.path.startswith("/v1/"):
        return await handler(request)
    names = [name for method, path, name in REQUESTS if method == request.method and re.fullmatch(path, request.path)]
    data = await server.get_post_data(request) or server.unflatten_data(request.query)
    if not names or request.headers.get("Stripe-Version", stripe.api_version) != stripe.api_version:
        raise UserError(400, "Unexpected request or API version")
    module, name = names[0].rsplit(".", 1)
    if not fits(data, getattr(importlib.import_module(f"stripe.params.{module}"), name)):
        raise UserError(400, f"{data} is no {name}")
    if name == "SubscriptionUpdateParams":
        return request_update(request, data)
    return await handler(request)


def request_update(request: web.Request, data: Json) -> web.Response:
    subscription = resources.Subscription._api_retrieve(request.match_info["id"])
    behavior, cancellation = data.get("payment_behavior"), {"cancel_at", "cancel_at_period_end"}
    if cancellation <= data.keys():
        raise UserError(400, "Pass only one of cancel_at and cancel_at_period_end")
    if behavior == "pending_if_incomplete" and data.keys() & {"metadata", *cancellation}:
        raise UserError(400, "Not supported in a pending update")
    if behavior is None or subscription.customer not in customers_with_3ds:
        return server.json_response(update(subscription.id, data))
    if behavior == "error_if_incomplete":
        raise UserError(402, "Needs confirmation", {"code": "subscription_payment_intent_requires_action"})
    pending_updates[subscription.id] = data
    reply = subscription._export() | {"pending_update": {"subscription_items": data["items"]}}
    if "latest_invoice" in data.get("expand", []):
        reply["latest_invoice"] = {"hosted_invoice_url": f"http://{request.host}/_config/invoice/{subscription.id}"}
    return server.json_response(reply)


async def confirm_invoice(request: web.Request) -> web.Response:
    return server.json_response(update(request.match_info["id"], pending_updates.pop(request.match_info["id"])))


def update(subscription_id: str, data: Json) -> Json:
    subscription = resources.Subscription._api_retrieve(subscription_id)
    for item in data.get("items", []):
        if item["id"] != subscription.items._list[0].id:
            raise UserError(400, "No such subscription item")
        subscription._update(items=[{"plan": item.get("price"), "quantity": item["quantity"]}])
    # each field withdraws only its own kind of cancellation
    classic = subscription.cancel_at_period_end
    if data.get("cancel_at_period_end") == "false" if classic else data.get("cancel_at") == "":
        subscription.cancel_at, subscription.cancel_at_period_end = None, False
    subscription.metadata.update(data.get("metadata", {}))
    schedule_webhook(resources.Event("customer.subscription.updated", subscription))
    return typing.cast(Json, subscription._export())


def use_card(customer: str, number: str) -> None:
    token = resources.Token(card={"number": number, "exp_month": "12", "exp_year": "2099", "cvc": "123"})
    card = resources.Customer._api_add_source(customer, source=token.id)
    resources.Customer._api_retrieve(customer).default_source = card.id


async def create_checkout(request: web.Request) -> web.Response:
    data = await server.get_post_data(request)
    resources.Plan._api_retrieve(data["line_items"][0]["price"])
    session = f"cs_{resources.random_id(14)}"
    sessions[session] = data
    return server.json_response({"id": session, "url": f"http://{request.host}/_config/checkout/{session}"})


async def expire_checkout(request: web.Request) -> web.Response:
    if sessions.pop(request.match_info["id"], None) is None:
        raise UserError(400, "Only an open session can be expired")
    return server.json_response({"id": request.match_info["id"], "status": "expired"})


async def pay(request: web.Request) -> web.Response:
    session = sessions.pop(request.match_info["id"], None)
    if session is None:
        raise UserError(410, "This session is over")
    use_card(session["customer"], (await server.get_post_data(request))["card"])
    (item,), details = session["line_items"], session["subscription_data"]
    subscription = resources.Subscription(
        customer=session["customer"], items=[{"plan": item["price"], "quantity": item["quantity"]}], **details
    )
    if "trial_period_days" in details:
        subscription.status = "trialing"
    return server.json_response({"customer": session["customer"], "back": session["success_url"]})


async def create_portal(request: web.Request) -> web.Response:
    customer = resources.Customer._api_retrieve((await server.get_post_data(request))["customer"])
    return server.json_response({"id": "bps_1", "url": f"http://{request.host}/_config/portal/{customer.id}"})


async def act_in_portal(request: web.Request) -> web.Response:
    customer, data = request.match_info["id"], await server.get_post_data(request)
    (subscription,) = resources.Subscription._api_list_all(None, customer=customer)._list
    if data["action"] == "renew":
        use_card(customer, data["card"])
        subscription._create_invoice()
    elif data["action"] == "require_3ds":
        customers_with_3ds.add(customer)
    elif data["action"] in ("cancel", "cancel_classic"):
        subscription.cancel_at = subscription.items._list[0].current_period_end
        subscription.cancel_at_period_end = data["action"] == "cancel_classic"
        schedule_webhook(resources.Event("customer.subscription.updated", subscription))
    else:
        resources.Subscription._api_delete(subscription.id)
    return server.json_response({"status": subscription.status})


async def events(request: web.Request) -> web.Response:
    at = int(request.query.get("t", time.time()))
    bodies = [json.dumps(one._export()) for one in resources.store.values() if isinstance(one, resources.Event)]
    signatures = [stripe.WebhookSignature._compute_signature(f"{at}.{one}", request.query["secret"]) for one in bodies]
    signed = zip(bodies, signatures, strict=True)
    return server.json_response([{"body": body, "signature": f"t={at},v1={v1}"} for body, v1 in signed])


async def main() -> None:
    # it would share one file in /tmp with every other instance
    resources.Store.dump_to_disk = lambda _: None
    item = resources.SubscriptionItem
    item.price = property(lambda self: {"id": self.plan.id, "recurring": {"interval": self.plan.interval}})
    item.current_period_end = property(lambda self: self._current_period()["end"])
    for price, amount, interval in PRICES:
        resources.Plan(id=price, amount=amount, currency="usd", interval=interval, product={"name": price})

    server.app.middlewares.append(by_the_specification)
    server.app.add_routes(
        [
            web.post("/v1/checkout/sessions", create_checkout),
            web.post("/v1/checkout/sessions/{id}/expire", expire_checkout),
            web.post("/v1/billing_portal/sessions", create_portal),
            web.post("/_config/checkout/{id}", pay),
            web.post("/_config/portal/{id}", act_in_portal),
            web.post("/_config/invoice/{id}", confirm_invoice),
            web.get("/_config/events", events),
        ]
    )
    runner = web.AppRunner(server.app)
    await runner.setup()
    await web.TCPSite(runner, "127.0.0.1", 0).start()
    print("READY", runner.addresses[0][1], flush=True)
    await asyncio.get_running_loop().run_in_executor(None, sys.stdin.read)


asyncio.run(main())
