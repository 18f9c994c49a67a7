// Makes the examples of openapi.json from the requests and replies of a story, so that they are true.
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';

const listMax = 2;
const textMax = 4_000;
const exampleMax = 24_000;
const problemType = 'application/problem+json';

// Long lists are cut, but not those of a receipt: without a part it would prove less.
function shortened(value, name) {
  if (Array.isArray(value)) {
    const kept = name === 'parts' ? value : value.slice(0, listMax);
    return kept.map((each) => shortened(each));
  }
  if (value === null || typeof value !== 'object') return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, each]) => [key, shortened(each, key)]),
  );
}

const isWanted = (operation, request, reply) =>
  reply.status < 300 &&
  reply.type &&
  !reply.json?.simulated &&
  (!reply.json?.type || !operation.summary.includes('.') || operation.summary === reply.json.type);

// How much an exchange shows: a list with elements beats an empty one.
const worth = ({ json, text }) =>
  (json?.data ? json.data.length > 0 : text !== '[]') + !json?.replayed;

// The one that shows more; of equals, the shorter.
const isBetter = (reply, known) =>
  worth(reply) - worth(known) || known.text.length - reply.text.length;

export class Examples {
  constructor() {
    this.exchanges = new Map(); // operationId and media type → exchange
    this.problems = new Map(); // code → problem
  }

  note(operation, path, request, reply) {
    if (reply.type?.startsWith(problemType)) this.noteProblem(reply.json);
    if (!isWanted(operation, request, reply)) return;
    const key = `${operation.operationId} ${reply.type.split(';')[0]}`;
    const known = this.exchanges.get(key);
    if (!known || isBetter(reply, known.reply) > 0) {
      this.exchanges.set(key, { operation, path, request, reply });
    }
  }

  // Without the outcome: its receipt would be most of the example.
  noteProblem({ outcome, ...problem }) {
    const known = this.problems.get(problem.code);
    if (!known || JSON.stringify(problem).length < JSON.stringify(known).length) {
      this.problems.set(problem.code, problem);
    }
  }

  write(contract, file) {
    for (const exchange of this.exchanges.values()) {
      const { operation } = exchange;
      const target = contract.paths[operation.template][operation.method];
      addParameters(target, exchange);
      addReply(target, exchange);
      addRequest(target, exchange);
    }
    for (const [name, { content }] of Object.entries(contract.components.responses)) {
      const problem = this.problems.get(name === 'refused' ? 'bad_request' : name);
      if (problem) content[problemType].example = problem;
    }
    writeFileSync(file, JSON.stringify(contract));
    execFileSync(`${import.meta.dirname}/../format_openapi.py`, [file]);
  }
}

function addParameters(target, { operation, path }) {
  const values = operation.pattern.exec(path.split('?')[0]).slice(1);
  const own = (target.parameters ?? []).filter((each) => each.in === 'path');
  const order = [...operation.template.matchAll(/\{([^}]+)\}/g)].map(([, name]) => name);
  for (const parameter of own) {
    const text = decodeURIComponent(values[order.indexOf(parameter.name)]);
    parameter.example =
      parameter.schema?.type === 'integer' || parameter.schema?.$ref?.endsWith('/Index')
        ? Number(text)
        : text;
  }
}

function addReply(target, { operation, reply }) {
  const media = target.responses[reply.status]?.content?.[reply.type.split(';')[0].trim()];
  if (!media || operation.operationId === 'getContract') return;
  const example = reply.json ? shortened(reply.json) : reply.text;
  const isText = reply.json || (reply.type.startsWith('text/') && reply.text.length < textMax);
  if (isText && JSON.stringify(example).length < exampleMax) media.example = example;
}

function addRequest(target, { request }) {
  const content = target.requestBody?.content ?? {};
  const body =
    typeof request.body === 'string' && request.body.startsWith('{"') ? request.body : '';
  if (!body || body.includes('\n') || body.length > exampleMax) return;
  const json = JSON.parse(body);
  if (content['application/json']) content['application/json'].example = json;
  const command = content['application/vnd.tanji.command+json'];
  if (command && json.payload) {
    command.example = JSON.parse(Buffer.from(json.payload, 'base64'));
  }
}
