# The rules of OpenAPI, and ours: no request and no reply without a bound, nothing that tools read
# differently, and only the methods that every client can send.
extends: ["spectral:oas"]
rules:
  oas3-valid-media-example: off  # lint.mjs looks at the examples, in a tenth of the time
  strings-have-a-bound:
    resolved: false
    message: "a string has an enum, a const or a maxLength"
    severity: error
    given: "$.components.schemas..[?(@ && @.type == 'string')]"
    then:
      function: schema
      functionOptions:
        schema:
          anyOf: [{required: [maxLength]}, {required: [enum]}, {required: [const]}]
  lists-have-a-bound:
    resolved: false
    message: "an array has maxItems"
    severity: error
    given: "$.components.schemas..[?(@ && @.type == 'array')]"
    then: {field: maxItems, function: defined}
  commands-name-all-members:
    resolved: false
    message: "a command has no members that are not named"
    severity: error
    given: "$.components.schemas.Command"
    then: {field: additionalProperties, function: falsy}
  keywords-that-all-tools-read:
    resolved: false
    message: "{{path}}: not every tool knows this keyword"
    severity: error
    given: ["$..prefixItems", "$..unevaluatedProperties", "$..unevaluatedItems", "$..$dynamicRef"]
    then: {function: undefined}
  methods-that-all-clients-send:
    resolved: false
    message: "only GET and POST: mini-programs send no other"
    severity: error
    given: "$.paths[?(@property !== '/v1/uploads/{id}')][put,patch,delete]"  # only back ends upload
    then: {function: undefined}
