#!/usr/bin/env node
// Makes api/js/src/contract.ts from openapi.json: a type for each schema, and tables of the commands
// and routes. `npm run types` writes the file again.
//     types.mjs OUTPUT
import { readFileSync, writeFileSync } from 'node:fs';

const contract = JSON.parse(readFileSync(new URL('../../api/openapi.json', import.meta.url)));
const { schemas } = contract.components;
const longest = 100;

const quote = (text) => `'${text.replaceAll('\\', '\\\\').replaceAll("'", "\\'")}'`;
const literal = (value) => (typeof value === 'string' ? quote(value) : String(value));
const name = (text) => (/^[A-Za-z_]\w*$/.test(text) ? text : quote(text));
const nameOf = (reference) => reference.split('/').at(-1);
const indent = (text) => text.replace(/\n/g, '\n  ');

function comment(text) {
  if (!text) return '';
  const lines = [''];
  for (const word of text.replaceAll('*/', '* /').split(/\s+/)) {
    if (`${lines.at(-1)} ${word}`.length > longest - 8) lines.push('');
    lines.push(`${lines.pop()} ${word}`);
  }
  if (lines.length === 1) return `/**${lines[0]} */\n`;
  return `/**\n${lines.map((each) => ` *${each}\n`).join('')} */\n`;
}

const union = (types) => [...new Set(types)].join(' | ');

function listOf(schema) {
  const element = typeOf(schema.items);
  const { minItems: size, maxItems } = schema;
  if (size === maxItems && size <= 3) return `[${Array(size).fill(element).join(', ')}]`;
  return / [|&] /.test(element) && !/^\{/.test(element) ? `(${element})[]` : `${element}[]`;
}

function objectOf({ properties = {}, required = [], additionalProperties: more }) {
  const members = Object.entries(properties).map(([key, each]) => {
    const mark = required.includes(key) ? '' : '?';
    return `${comment(each.description)}${name(key)}${mark}: ${typeOf(each)};`;
  });
  if (more) members.push(`[name: string]: ${more === true ? 'unknown' : typeOf(more)};`);
  const line = `{ ${members.join(' ').replace(/;$/, '')} }`;
  const isShort = !line.includes('\n') && line.length < longest - 30;
  return isShort ? line : `{\n  ${indent(members.join('\n'))}\n}`;
}

function typeOf(schema) {
  if (schema.$ref) return nameOf(schema.$ref);
  if ('const' in schema) return literal(schema.const);
  if (schema.enum) return union(schema.enum.map(literal));
  // Beside `oneOf`, properties only repeat what each alternative has.
  const choices = schema.oneOf ?? schema.anyOf;
  if (choices) return union(choices.map(typeOf));
  if (schema.allOf) return schema.allOf.map(typeOf).join(' & ');
  switch (schema.type) {
    case 'object':
      return objectOf(schema);
    case 'array':
      return listOf(schema);
    case 'integer':
      return 'number';
    case 'string':
    case 'boolean':
    case 'null':
      return schema.type;
    default:
      throw new Error(`no type for ${JSON.stringify(schema)}`);
  }
}

function declaration([title, schema]) {
  const [base, own] = schema.allOf ?? [];
  const text = comment(schema.description);
  if (own && base.$ref && own.type === 'object') {
    return `${text}export interface ${title} extends ${nameOf(base.$ref)} ${objectOf(own)}\n`;
  }
  const type = typeOf(schema);
  const isObject = schema.type === 'object' && !schema.oneOf;
  return isObject
    ? `${text}export interface ${title} ${type}\n`
    : `${text}export type ${title} =${wrapped(type)};\n`;
}

// One alternative a line if they do not fit into one.
function wrapped(type) {
  const isLong = type.length > longest - 30 && !type.includes('\n');
  return isLong ? `\n  | ${type.replaceAll(' | ', '\n  | ')}` : ` ${type}`;
}

function commandTable() {
  const rows = schemas.Command.oneOf.map(({ $ref }) => {
    const schema = schemas[nameOf($ref)];
    const { type, body } = schema.properties;
    return `  ${literal(type.const)}: { body: ${typeOf(body)}; result: ${schema['x-result']} };`;
  });
  return `/** Each command with its body and with the \`result\` of the answer to it. */
export interface Commands {\n${rows.join('\n')}\n}
export type CommandType = keyof Commands;
export type BodyOf<Type extends CommandType> = Commands[Type]['body'];
export type ResultOf<Type extends CommandType> = Commands[Type]['result'];\n`;
}

function parametersOf(operation, place) {
  const own = (operation.parameters ?? []).filter((each) => each.in === place);
  if (own.length === 0) return [];
  const properties = Object.fromEntries(own.map((each) => [each.name, each.schema]));
  const required = own.filter((each) => each.required).map((each) => each.name);
  return [`${place}: ${typeOf({ type: 'object', properties, required })}`];
}

// JSON if the route has it, otherwise text.
function contentOf({ content = {} }) {
  const json = content['application/json'];
  return json ? typeOf(json.schema) : 'string';
}

function routeTable() {
  const rows = Object.entries(contract.paths).flatMap(([path, item]) =>
    Object.entries(item).map(([method, operation]) => {
      const answer = operation.responses[200] ?? operation.responses[201];
      const parts = [
        ...parametersOf(operation, 'path'),
        ...parametersOf(operation, 'query'),
        ...(operation.requestBody ? [`body: ${contentOf(operation.requestBody)}`] : []),
        `answer: ${contentOf(answer)}`,
      ];
      const members = parts.map((each) => `    ${indent(indent(each))};\n`).join('');
      return `  ${quote(`${method.toUpperCase()} ${path}`)}: {\n${members}  };`;
    }),
  );
  return `/** What each route takes and answers. What is not JSON is a string. */
export interface Routes {\n${rows.join('\n')}\n}
export type Route = keyof Routes;
export type AnswerOf<Name extends Route> = Routes[Name]['answer'];\n`;
}

const parts = [
  '// Generated from api/openapi.json by `npm run types` in tests/contract; do not edit.\n',
  ...Object.entries(schemas).map(declaration),
  commandTable(),
  routeTable(),
];
writeFileSync(process.argv[2], parts.join('\n'));
