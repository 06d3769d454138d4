"""Downloads the conformance data into a folder, and derives the files that have no source: download.py FOLDER."""

import base64
import json
import re
import shutil
import struct
import subprocess
import sys
import tempfile
import zipfile
import zlib
from pathlib import Path

from PIL import Image

HERE = Path(__file__).parent
# The data set doesn't name its pages. These are runs of rows between the places where the dates start again.
FACEBOOK_PAGES = {1: (1, 2635), 3: (3848, 3972), 5: (4479, 4730), 7: (6171, 6221), 8: (6222, 6272), 9: (6273, 7050)}


def check_out(repository: str, commit: str, copies: list[list[str]], data: Path) -> None:
    """Fetches only the named files of one commit."""
    print(f"    {repository}", flush=True)
    with tempfile.TemporaryDirectory() as clone:

        def git(*words: str) -> None:
            subprocess.run(["git", "-C", clone, "-c", "core.autocrlf=false", "-c", "core.eol=lf", *words], check=True)

        git("init", "--quiet")
        git("remote", "add", "origin", f"https://github.com/{repository}")
        git("fetch", "--quiet", "--depth=1", "--filter=blob:none", "origin", commit)
        for ours, theirs, *names in copies:
            patterns = [re.sub(r"^!?", rf"\g<0>/{theirs}/", name).replace("/./", "/") for name in names]
            git("sparse-checkout", "set", "--no-cone", *patterns)
            git("checkout", "--quiet", commit)
            shutil.copytree(Path(clone, theirs), data / ours, dirs_exist_ok=True, ignore=shutil.ignore_patterns(".git"))


def youtube(folder: Path) -> None:
    folder.mkdir()
    with tempfile.TemporaryDirectory() as wheels:
        pip = [sys.executable, "-m", "pip", "download", "--quiet", "--disable-pip-version-check", "--no-deps"]
        subprocess.run([*pip, "--dest", wheels, "--requirement", str(HERE / "youtube.txt")], check=True)
        with zipfile.ZipFile(next(Path(wheels).iterdir())) as wheel:
            document = wheel.read("googleapiclient/discovery_cache/documents/youtube.v3.json")
    (folder / "youtube.v3.json").write_bytes(document)


def trend_windows(folder: Path) -> None:
    labels = json.loads((folder / "combined_windows.json").read_bytes())
    windows = {series.name: labels[f"realTweets/{series.name}"] for series in folder.glob("*.csv")}
    (folder / "windows.json").write_text(json.dumps(windows))


def facebook_pages(folder: Path) -> None:
    lines = (folder / "Live_20210128.csv").read_bytes().splitlines(keepends=True)
    rows = [b"%d,%s" % (page, row) for page, (first, last) in FACEBOOK_PAGES.items() for row in lines[first : last + 1]]
    (folder / "facebook_sellers.csv").write_bytes(b"".join([b"page,", lines[0], *rows]))


def oauth_vectors(folder: Path) -> None:
    rfc = (folder / "main.md").read_text("utf-8").replace("\\\n ", "")

    def fields(*names: str) -> dict[str, str]:
        return {name: re.findall(rf'"{name}": ?"(.+?)"', rfc)[0] for name in names}

    proof = re.findall(r"DPoP: (eyJ\S+)", rfc)[0]
    dpop = {"proof": proof, "jwk": fields("kty", "x", "y", "crv"), **fields("jkt", "access_token", "ath")}
    example = (folder / "types.rs").read_text("utf-8").split("rfc7636#appendix-B")[1]
    verifier, challenge = re.findall(r'"(.{43})"', example)[:2]
    octets = list(base64.urlsafe_b64decode(verifier + "="))
    pkce = {"octets": octets, "code_verifier": verifier, "code_challenge": challenge}
    (folder / "oauth_rfc_vectors.json").write_text(json.dumps({"dpop_rfc9449": dpop, "pkce_rfc7636_appendix_b": pkce}))


def square_png(side: int, depth: int, colour_type: int, pixel_bytes: int) -> bytes:
    header = struct.pack(">II5B", side, side, depth, colour_type, 0, 0, 0)
    chunks = [b"IHDR" + header, b"IDAT" + zlib.compress(bytes(pixel_bytes)), b"IEND"]
    framed = [struct.pack(">I", len(chunk) - 4) + chunk + struct.pack(">I", zlib.crc32(chunk)) for chunk in chunks]
    return b"\x89PNG\r\n\x1a\n" + b"".join(framed)


def unusual_images(folder: Path) -> None:
    folder.mkdir()
    Image.new("RGB", (1, 1), "red").save(folder / "one.png")
    Image.new("RGB", (4000, 10), "red").save(folder / "aspect_400to1.png")
    Image.new("CMYK", (64, 64), (0, 200, 200, 0)).save(folder / "cmyk.jpg")
    Image.new("I;16", (64, 64), 30_000).save(folder / "gray16.png")
    frames = [Image.new("L", (8, 8), number % 256) for number in range(1200)]
    frames[0].save(folder / "gif_1200_frames.gif", save_all=True, append_images=frames[1:], duration=20)
    photo = (folder.parent / "exif-orientation/Portrait_1.jpg").read_bytes()
    for name, content in {
        "bomb_30000x30000_1bit.png": square_png(30_000, 1, 0, 30_000 * (1 + 30_000 // 8)),
        "ihdr_lie_2147483647.png": square_png(2**31 - 1, 8, 6, 100),
        "html_named.png": b"<html><script>alert(1)</script></html>",
        "script.svg": b'<svg xmlns="http://www.w3.org/2000/svg"><script>alert(1)</script></svg>',
        "truncated.jpg": photo[: len(photo) // 2],
        "zero.jpg": b"",
    }.items():
        (folder / name).write_bytes(content)


def download(data: Path) -> None:
    for source in (HERE / "sources.txt").read_text("utf-8").split("\n\n")[1:]:
        (repository, commit), *copies = (line.split() for line in source.splitlines() if not line.startswith("#"))
        check_out(repository, commit, copies, data)
    (data / "specs/mastodon/instance.md").rename(data / "specs/mastodon/doc-instance.md")
    youtube(data / "specs/youtube")
    trend_windows(data / "trends")
    facebook_pages(data / "engagement")
    oauth_vectors(data / "vectors")
    unusual_images(data / "images/generated")


if __name__ == "__main__":
    target = Path(sys.argv[1])
    # tests must never find half of it
    with tempfile.TemporaryDirectory(dir=target.parent) as partial:
        download(Path(partial, "data"))
        shutil.rmtree(target, ignore_errors=True)
        Path(partial, "data").rename(target)
