### The proxy setting.

title = Proxy
open = Proxy settings
direct = Sendoff connects without a proxy.
# $proxy (String)
in-use = Sendoff connects through { $proxy }.
system-has-none = Your system has no proxy set right now, so Sendoff connects directly.
overridden = The variable SENDOFF_PROXY is set, and applies instead of these settings.
off = Off
system = System
manual = Manual
off-hint = Some offices allow internet access only through a proxy. If yours does, try System first.
system-hint = Uses the proxy that is set on this computer. Proxy scripts (PAC) aren’t supported.
manual-hint = Your IT team knows the address. NTLM and Kerberos logins aren’t supported.
address = Address and port
user = User name
password = Password
password-saved = Saved
direct-hosts = Hosts to reach without the proxy
server = Server to test with
test = Test connection
save-and-test = Save and test
saved = Proxy settings saved.
