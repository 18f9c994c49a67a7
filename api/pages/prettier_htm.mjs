// A Prettier plugin that lays out `html` templates without changing what htm makes of them.
//
// HTML treats a line break as a space, so Prettier's own HTML printer exchanges the two. htm keeps
// a space beside a tag or an expression, but drops whitespace there that contains a line break.
// This printer therefore never changes text, and breaks lines only inside tags, inside
// expressions, and between children that have no text between them.
import { builders, utils } from 'prettier/doc';
import { printers as standard } from 'prettier/plugins/estree';
import { parsers as typescript } from 'prettier/plugins/typescript';

const { group, hardline, indent, indentIfBreak, join, label, line, lineSuffixBoundary, softline } =
  builders;

/** Stands for an expression in the text of a template. */
const hole = '\0';
const tagsAndHoles = /(<(?:"[^"]*"|'[^']*'|[^>"'])*>|\0)/;
const wordsOfTag = /(?:"[^"]*"|'[^']*'|[^ \t\r\n"'])+/g;
const droppedByHtm = /^\s*\n\s*|\s*\n\s*$/g;

const isTemplate = (node) => node.type === 'TaggedTemplateExpression' && node.tag.name === 'html';

/** Returns the top-level nodes: `{ text }`, `{ isHole }` or `{ words, children, endTag }`. */
function parse(source) {
  const open = [{ children: [] }];
  for (const token of source.split(tagsAndHoles)) {
    const parent = open.at(-1);
    if (token === hole) {
      parent.children.push({ isHole: true });
    } else if (token.startsWith('</')) {
      open.pop().endTag = token;
    } else if (token.startsWith('<')) {
      const element = { words: token.replace(/^<|\/?>$/g, '').match(wordsOfTag), children: [] };
      parent.children.push(element);
      if (!token.endsWith('/>')) open.push(element);
    } else {
      const text = token.replace(droppedByHtm, '');
      if (text) parent.children.push({ text });
      if (text !== token) parent.hadLineBreak = true;
    }
  }
  return open.length === 1 ? open[0] : null;
}

function printTemplate(root, expressions) {
  const verbatim = (text) =>
    text.split(hole).map((part, n) => [n ? expressions.shift() : '', utils.replaceEndOfLine(part)]);

  function printChildren({ children, hadLineBreak }) {
    const gap = hadLineBreak && children.length > 1 ? hardline : softline;
    const nodes = children.map((node, n) => [
      n > 0 && !node.text && !children[n - 1].text ? gap : '',
      printNode(node),
    ]);
    const first = /^\s/.test(children[0].text ?? '') ? '' : gap;
    const last = /\s$/.test(children.at(-1).text ?? '') ? '' : gap;
    return [indent([first, nodes]), last];
  }

  function printNode(node) {
    if (!node.words) return verbatim(node.text ?? hole);
    const [name, ...attributes] = node.words.map(verbatim);
    const end = node.endTag ? [softline, '>'] : [line, '/>'];
    const startTag = attributes.length
      ? group(['<', name, indent([line, join(line, attributes)]), end])
      : ['<', name, node.endTag ? '>' : ' />'];
    const content = node.children.length ? printChildren(node) : '';
    return group([startTag, content, verbatim(node.endTag ?? '')]);
  }

  const isOneElement = root.children.length === 1 && root.children[0].words;
  const content = isOneElement ? printNode(root.children[0]) : printChildren(root);
  return label({ embed: true, hug: true }, group(['`', content, '`']));
}

/** A template after `condition &&` starts on the condition's line if its first tag fits there. */
function printExpression(path, print) {
  const { type, operator, right, comments } = path.node;
  let printed;
  if (type === 'LogicalExpression' && isTemplate(right) && !comments) {
    const id = Symbol('operator');
    const gap = group(indent(line), { id });
    const template = indentIfBreak(print('right'), { groupId: id });
    printed = [group(indent(print('left'))), ` ${operator}`, gap, template];
  } else {
    printed = /^(Logical|Binary)Expression$/.test(type) ? indent(print()) : print();
  }
  return group(['${', printed, lineSuffixBoundary, '}']);
}

/** Leaves a template as it is if it has an escape, a comment, no content or an unclosed tag. */
function embed({ node, parent }) {
  if (node.type !== 'TemplateLiteral' || !isTemplate(parent)) return null;
  const source = node.quasis.map(({ value }) => value.raw).join(hole);
  const root = /\\|<!--/.test(source) ? null : parse(source);
  if (!root?.children.length) return null;
  return (_textToDoc, print, path) =>
    printTemplate(
      root,
      path.map((each) => printExpression(each, print), 'expressions'),
    );
}

export const parsers = { typescript: { ...typescript.typescript, astFormat: 'estree-htm' } };
export const printers = { 'estree-htm': { ...standard.estree, embed } };
