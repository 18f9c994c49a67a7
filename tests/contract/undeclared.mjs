// Finds the fields of an answer that its schema does not declare. Validation accepts them, because the published
// schemas stay open for later versions. A free-form object needs `additionalProperties: true`.

/** Each schema that applies to a valid value, as [schema, pointer]. */
function applicable(oracle, [schema, pointer], value) {
  const listed = (word) => (schema[word] ?? []).map((each, index) => [each, `${pointer}/${word}/${index}`]);
  const choices = [...listed('anyOf'), ...listed('oneOf')].filter(([each]) => each.type !== 'null');
  const chosen = choices.filter(([, at]) => choices.length === 1 || !oracle.validate(at, value).length);
  const parts = [...(schema.$ref ? [oracle.resolve(schema)] : []), ...listed('allOf'), ...chosen];
  return [[schema, pointer], ...parts.flatMap((part) => applicable(oracle, part, value))];
}

function schemasOfField([schema, pointer], name) {
  if (Object.hasOwn(schema.properties ?? {}, name)) return [[schema.properties[name], `${pointer}/properties/${name}`]];
  return schema.additionalProperties ? [[schema.additionalProperties, `${pointer}/additionalProperties`]] : [];
}

function search(oracle, schemas, value, path) {
  if (typeof value !== 'object' || value === null || schemas.some(([schema]) => schema === true)) return [];
  const all = schemas.flatMap((each) => applicable(oracle, each, value));
  if (Array.isArray(value)) {
    const items = all.filter(([schema]) => schema.items).map(([schema, pointer]) => [schema.items, `${pointer}/items`]);
    return value.flatMap((item) => search(oracle, items, item, `${path}/*`));
  }
  return Object.entries(value).flatMap(([name, field]) => {
    const declared = all.flatMap((each) => schemasOfField(each, name));
    return declared.length ? search(oracle, declared, field, `${path}/${name}`) : [`${path}/${name}`];
  });
}

/** The paths of those fields, each once. `value` must be valid under the schema at `pointer`. */
export function undeclared(oracle, pointer, value) {
  return [...new Set(search(oracle, [oracle.resolve({ $ref: `#${pointer}` })], value, ''))];
}
