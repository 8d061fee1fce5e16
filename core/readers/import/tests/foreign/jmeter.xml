<?xml version="1.0" encoding="UTF-8"?>
<testResults version="1.2">
<httpSample t="120" lt="110" ts="1700000000000" s="true" lb="items" rc="200" rm="OK" tn="Users 1-1" by="512"/>
</testResults>
