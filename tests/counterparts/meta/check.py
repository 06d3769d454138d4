"""Checks Graph API requests with the type checker of Meta's SDK. Nothing is sent.

The argument is a JSON list of [edge, fields], where a file is given as its length. Prints one line for each objection.
"""

import json
import sys

from facebook_business.adobjects.advideo import AdVideo
from facebook_business.adobjects.iguser import IGUser
from facebook_business.adobjects.page import Page

EDGES = {
    "captions": AdVideo("1").create_cap_t_i_on,
    "media": IGUser("1").create_media,
    "media_publish": IGUser("1").create_media_publish,
    "photo_stories": Page("1").create_photo_story,
    "photos": Page("1").create_photo,
    "thumbnails": AdVideo("1").create_thumbnail,
    "video_reels": Page("1").create_video_reel,
    "video_stories": Page("1").create_video_story,
    "videos": Page("1").create_video,
}
# The SDK attaches these without declaring them as files.
UPLOADS = {("photos", "source"), ("videos", "video_file_chunk")}

for edge, fields in json.loads(sys.argv[1]):
    checker = EDGES[edge](pending=True)._param_checker
    for name, value in fields.items():
        if checker.is_list_param(name):
            value = json.loads(value) if value.startswith("[") else value.split(",")
        if isinstance(value, int):
            is_valid = checker.is_file_param(name) or (edge, name) in UPLOADS
        else:
            # The SDK lists the upload phases of reels and stories in capitals, and Meta's guides in lower case.
            forms = [value, value.upper()] if name == "upload_phase" else [value]
            is_valid = checker.is_valid_key(name) and any(checker.is_valid_pair(name, form) for form in forms)
        if not is_valid:
            print(f"{edge} doesn't take {name}={value}")
