// The API reference that the package ships: a Markdown page of declarations for each recommended entry point. It does
// not use TypeDoc, which a user who installs from a git URL would have to download and wait for. It relies on the
// layout that tsc gives to declaration files instead, and test/site.full.test.ts compares the result with TypeDoc's.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/**
 * @typedef {object} Declaration
 * @property {string} name the name with which it is declared, which may differ from the exported one
 * @property {string} text its source, with comments and overloads
 */

/** A top-level statement and its comment. tsc indents every later line, except in a list of exports. */
const statementPattern =
  /^(\/\*\*(?:(?!\*\/)[^])*\*\/\n)?((?:export|import) (?:type )?\{[^]*?\}(?: from '[^']+')?;$|[a-z].*(?:\n[ })\]>].*)*)/gm;
const specifierPattern = /(?:\/\*\*[^]*?\*\/\s*)?(?:type )?([\w$]+)(?: as ([\w$]+))?/g;
const declaredName =
  /^(?:export )?(?:declare )?(?:abstract )?(?:function|const|class|interface|type) ([\w$]+)/;

/**
 * Writes the reference to a directory.
 *
 * @param {string} dir
 * @param {readonly { name: string, file: string }[]} entries the import names, with their declaration files
 */
export function writeApiPages(dir, entries) {
  mkdirSync(dir, { recursive: true });
  const rows = entries.map(({ name, file }) => {
    const page = `${name.split('/').slice(1).join('-') || name}.md`;
    const summary = packageSummary(file);
    const sections = [...exportsOf(file)]
      .toSorted(([a], [b]) => a.localeCompare(b, 'en'))
      .map(([exported, declaration]) => section(exported, declaration));
    writeFileSync(join(dir, page), [`# ${name}\n`, `${summary}\n`, ...sections].join('\n'));
    return `| [\`${name}\`](${page}) | ${summary} |`;
  });
  const index = [
    '# API reference\n',
    'The exports of the recommended entry points. [Library API](../../docs/reference/api.md) lists all entry points.\n',
    '| Import | Contents |',
    '|---|---|',
    ...rows,
  ];
  writeFileSync(join(dir, 'README.md'), `${index.join('\n')}\n`);
}

/** @type {(exported: string, declaration: Declaration) => string} */
function section(exported, { name, text }) {
  const alias = exported === name ? '' : `Declared as \`${name}\`.\n\n`;
  // A comment may contain a fenced example, so the outer fence is longer.
  const fence = text.includes('```') ? '````' : '```';
  return `## ${exported}\n\n${alias}${fence}ts\n${text}\n${fence}\n`;
}

/** @type {(file: string) => string} */
function packageSummary(file) {
  const [, text = ''] = /^\/\*\*([^]*?)@packageDocumentation/.exec(readFileSync(file, 'utf8')) ?? [];
  return text.replaceAll(/\s*\n \*/g, '').trim();
}

/**
 * The exports of a declaration file, or only the one named `wanted`. Asking for one name avoids reading the rest of a
 * package, and the cycles that this could meet.
 *
 * @type {(file: string, wanted?: string) => Map<string, Declaration>}
 */
function exportsOf(file, wanted) {
  const statements = statementsOf(file);
  const found = new Map();
  const isWanted = (name) => wanted === undefined || name === wanted;
  for (const { code } of statements.filter((statement) => statement.code.startsWith('export '))) {
    const name = declaredName.exec(code)?.[1];
    if (name !== undefined) {
      if (isWanted(name)) found.set(name, declarationOf(file, name));
    } else if (/^export (?:type )?\* from/.test(code)) {
      for (const [key, value] of exportsOf(sourceOf(file, code), wanted))
        if (!found.has(key)) found.set(key, value);
    } else if (/^export (?:type )?\{/.test(code)) {
      for (const { from, to } of specifiersOf(code).filter((one) => isWanted(one.to))) {
        const declaration = sourceOf(file, code) ? imported(file, code, from) : declarationOf(file, from);
        found.set(to, declaration);
      }
    } else if (wanted === undefined) throw new Error(`${file}: unsupported form of export: ${code}`);
  }
  return found;
}

/** @type {(file: string, name: string) => Declaration} */
function declarationOf(file, name) {
  const statements = statementsOf(file);
  const own = statements.filter(({ code }) => declaredName.exec(code)?.[1] === name);
  if (own.length > 0) {
    const texts = own.map(({ comment, code }) => comment + code.replace(/^(?:export )?(?:declare )?/, ''));
    return { name, text: texts.join('\n') };
  }
  for (const { code } of statements.filter((statement) => /^import (?:type )?\{/.test(statement.code))) {
    const specifier = specifiersOf(code).find(({ to }) => to === name);
    if (specifier !== undefined) return imported(file, code, specifier.from);
  }
  throw new Error(`${file}: found no declaration of ${name}`);
}

/** @type {(file: string, statement: string, name: string) => Declaration} */
function imported(file, statement, name) {
  const declaration = exportsOf(sourceOf(file, statement), name).get(name);
  if (declaration === undefined) throw new Error(`${file}: found no declaration of ${name}`);
  return declaration;
}

/** The file that an import or export statement names, if any. In the assembled package, all such names are relative. */
function sourceOf(file, statement) {
  const path = / from '([^']+)\.js';$/.exec(statement)?.[1];
  return path && join(dirname(file), `${path}.d.ts`);
}

function specifiersOf(statement) {
  const list = statement.slice(statement.indexOf('{') + 1, statement.lastIndexOf('}'));
  return Array.from(list.matchAll(specifierPattern), ([, from, to = from]) => ({
    from,
    to,
  }));
}

const parsed = new Map();

/** @type {(file: string) => readonly { comment: string, code: string }[]} */
function statementsOf(file) {
  if (!parsed.has(file)) {
    const matches = readFileSync(file, 'utf8').matchAll(statementPattern);
    const statements = Array.from(matches, ([, comment = '', code]) => ({
      comment: comment.includes('@packageDocumentation') ? '' : comment,
      code,
    }));
    parsed.set(file, statements);
  }
  return parsed.get(file);
}
