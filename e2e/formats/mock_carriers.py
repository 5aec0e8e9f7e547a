"""Aliyun's and Tencent Cloud's text messages on loopback. The makers' SDKs check each signature and read each request.

Prints its port. A number that ends in 4 is switched off, and each number gets one message.
"""

import hashlib
import json
import time
from http.server import BaseHTTPRequestHandler, HTTPServer
from types import SimpleNamespace
from typing import Any
from urllib.parse import parse_qsl, urlsplit

from alibabacloud_dysmsapi20170525 import models as aliyun_models
from alibabacloud_tea_openapi.utils import Utils
from demo_clock import read_demo_seconds
from tencentcloud.common.credential import Credential
from tencentcloud.sms.v20210111 import errorcodes
from tencentcloud.sms.v20210111 import models as tencent_models
from tencentcloud.sms.v20210111.sms_client import SmsClient

KEY, SECRET = "key-1", "secret-1"
REPORT_SECONDS = 0.5
sent_at: dict[str, float] = {}


def is_reported(phone: str) -> bool:
    return time.time() > sent_at.get(phone, time.time()) + REPORT_SECONDS


def answer_aliyun(headers: dict[str, str], query: dict[str, str], body: bytes) -> dict[str, Any]:
    signed = {name: value for name, value in headers.items() if name in ("host", "content-type") or name.startswith("x-acs-")}
    request = SimpleNamespace(method="POST", pathname="/", query=query, headers=signed)
    if headers["authorization"] != Utils.get_authorization(request, "ACS3-HMAC-SHA256", hashlib.sha256(body).hexdigest(), KEY, SECRET):
        return {"Code": "SignatureDoesNotMatch"}
    if headers["x-acs-date"] not in [time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(read_demo_seconds() - ago)) for ago in range(900)]:
        return {"Code": "InvalidTimeStamp.Expired"}
    read = getattr(aliyun_models, headers["x-acs-action"] + "Request")().from_map(query)
    assert read.to_map() == query
    if headers["x-acs-action"] == "QuerySendDetails":
        status = (2 if read.phone_number.endswith("4") else 3) if is_reported(read.phone_number) else 1
        return {"Code": "OK", "SmsSendDetailDTOs": {"SmsSendDetailDTO": [{"SendStatus": status, "ErrCode": "MOBILE_NOT_ON_SERVICE"}]}}
    if any(not 1 <= len(value) <= 35 for value in json.loads(read.template_param or "{}").values()):
        return {"Code": "isv.PARAM_LENGTH_LIMIT"}
    if read.phone_numbers in sent_at:
        return {"Code": "isv.BUSINESS_LIMIT_CONTROL"}
    sent_at[read.phone_numbers] = time.time()
    return {"Code": "OK", "BizId": "9006^0"}


def answer_tencent(headers: dict[str, str], body: bytes) -> dict[str, Any]:
    seconds = int(headers["x-tc-timestamp"])
    day = time.strftime("%Y-%m-%d", time.gmtime(seconds))
    signed = {"Content-Type": headers["content-type"], "Host": headers["host"], "X-TC-Timestamp": str(seconds)}
    request = SimpleNamespace(method="POST", uri="/", data=body.decode(), header=signed)
    signature = SmsClient(Credential(KEY, SECRET), "ap-guangzhou")._get_tc3_signature({}, request, day, "sms", SECRET)
    wanted = f"TC3-HMAC-SHA256 Credential={KEY}/{day}/sms/tc3_request, SignedHeaders=content-type;host, Signature={signature}"
    if headers["authorization"] != wanted or abs(read_demo_seconds() - seconds) > 300:
        return {"Error": {"Code": "AuthFailure.SignatureFailure"}}
    read = getattr(tencent_models, headers["x-tc-action"] + "Request")()
    read.from_json_string(body)
    assert json.loads(body).keys() <= json.loads(read.to_json_string()).keys()
    if headers["x-tc-action"] != "SendSms":
        report = {"SerialNo": "5000:1", "ReportStatus": "FAIL" if read.PhoneNumber.endswith("4") else "SUCCESS", "Description": "UNDELIV"}
        return {"PullSmsSendStatusSet": [report] if is_reported(read.PhoneNumber) else []}
    if any(len(value) > 6 for value in read.TemplateParamSet):
        return {"Error": {"Code": errorcodes.INVALIDPARAMETERVALUE_TEMPLATEPARAMETERLENGTHLIMIT}}
    if read.PhoneNumberSet[0] in sent_at:
        return {"SendStatusSet": [{"Code": errorcodes.LIMITEXCEEDED_PHONENUMBERTHIRTYSECONDLIMIT}]}
    sent_at[read.PhoneNumberSet[0]] = time.time()
    return {"SendStatusSet": [{"Code": "Ok", "SerialNo": "5000:1"}]}


class Handler(BaseHTTPRequestHandler):
    def log_request(self, code: int | str = "-", size: int | str = "-") -> None:
        """Only errors belong in the tests' output."""

    def do_POST(self) -> None:
        headers = {name.lower(): value for name, value in self.headers.items()}
        body = self.rfile.read(int(headers.get("content-length", 0)))
        if headers["host"] == "sms.tencentcloudapi.com":
            answer = {"Response": answer_tencent(headers, body)}
        else:
            answer = answer_aliyun(headers, dict(parse_qsl(urlsplit(self.path).query)), body)
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(answer).encode())


server = HTTPServer(("127.0.0.1", 0), Handler)
print(server.server_port, flush=True)
server.serve_forever()
