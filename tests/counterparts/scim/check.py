"""Runs scim2-tester and prints one line for each check: check.py BASE_URL TOKEN."""

import sys

from httpx2 import Client
from scim2_client.engines.httpx2 import SyncSCIMClient
from scim2_tester import check_server


def main(base_url: str, token: str) -> None:
    headers = {"Authorization": f"Bearer {token}"}
    http = Client(base_url=base_url, headers=headers, timeout=60, trust_env=False)
    for result in check_server(SyncSCIMClient(http), seed=1):
        print(result.status.name, result.title, repr(result.reason))


if __name__ == "__main__":
    main(sys.argv[1], sys.argv[2])
