### What setting up from a website calls the things that it adds.

# $name (String)
about = About { $name }
pasted-text = Text from the website
details = Business details
hours = Opening hours
contact = Contact
folder = Website
# $name (String)
audience-name = Customers of { $name }
# $name (String)
audience = Current and future customers of { $name }.
# $name (String), $region (String)
local-audience = Current and future customers of { $name } in and around { $region }.
