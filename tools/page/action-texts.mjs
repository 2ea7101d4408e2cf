// Builds the data of the action panel: each action of the three specifications in English, TLA+ and TypeScript, one conjunct per
// row, plus the production functions that implement it. Rows are matched by the trailing comments that quote the
// specification, which `compareText` checks against the .tla files.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { compareText } from '@synod/quotes/internal';

/** The actions of each module, in display order. */
const actions = {
  Paxos: ['Init', 'Phase1a', 'Phase1b', 'Phase2a', 'Phase2b'],
  Voting: ['Init', 'IncreaseMaxBal', 'VoteFor'],
  Consensus: ['Init', 'Next'],
};

/** @param workspace the directory that contains `specs` and `packages` */
export async function actionTexts(workspace) {
  const dirs = { Consensus: 'consensus', Voting: 'voting', Paxos: 'paxos' };
  const packages = Object.entries(dirs).map(([name, dir]) => [name, join(workspace, 'packages', dir)]);
  const { references } = await compareText(join(workspace, 'specs'), Object.fromEntries(packages));
  const descriptions = JSON.parse(
    readFileSync(join(import.meta.dirname, 'conjunct-descriptions.json'), 'utf8'),
  );
  const functions = productionFunctions(workspace);
  return Object.entries(actions).flatMap(([module, names]) =>
    names.map((name) => {
      const { specFile, specLine, file, line } = references.find(
        (reference) => reference.module === module && reference.name === name,
      );
      const spec = definitionLines(readFileSync(specFile, 'utf8'), specLine);
      const code = functionLines(readFileSync(file, 'utf8'), line);
      const production = functions.filter(({ action }) => action === `${module}!${name}`);
      return {
        module,
        name,
        text: spec.map(({ text }) => text).join('\n'),
        summary: descriptions[`${module}!${name}`],
        typeScript: file.slice(workspace.length + 1),
        rows: addProductionLines(alignRows(spec, code, descriptions), production),
        production: production.map((source) => ({ file: source.file, lines: source.lines })),
      };
    }),
  );
}

/** The code of the functions that transcribe some definitions, without comments, keyed by names such as `Paxos!votes`. */
export function transcriptions(workspace, names) {
  const texts = ['voting', 'paxos', 'multipaxos'].flatMap((name) => {
    const dir = join(workspace, 'packages', name, 'src');
    const files = readdirSync(dir, { recursive: true }).filter((file) => /(?<!\.test)\.ts$/.test(file));
    return files.toSorted().map((file) => readFileSync(join(dir, file), 'utf8'));
  });
  const entries = texts.flatMap((text) =>
    [...text.matchAll(/@spec (\w+!\w+) \*\/\nexport ((?:function|const \w+ = define).*?\n\}(?:\);)?)/gs)]
      .filter(([, name]) => names.has(name))
      .map(([, name, code]) => [name, code.replaceAll(/ +\/\/ .*/g, '')]),
  );
  return Object.fromEntries(entries);
}

/** Pairs each specification line with the code whose trailing comment quotes it. Code without such a comment joins the previous row. */
function alignRows(spec, code, descriptions) {
  const rows = [{ description: '', tla: spec[0], typeScript: [] }];
  for (const { line, text } of code) {
    const { code: statement, quoted } = splitComment(text);
    const { tla: last } = rows.at(-1);
    const hasQuote = (specLine) => normalize(specLine.text).includes(normalize(quoted));
    const later = spec.filter((specLine) => specLine.line > last.line);
    // Several comments may quote one line, each a part of it.
    const tla =
      quoted === ''
        ? last
        : (later.find((other) => isSameText(other.text, quoted)) ?? [last, ...later].find(hasQuote));
    if (tla === undefined) throw new Error(`"${quoted}" is not in ${spec[0].text}`);
    if (tla !== last)
      rows.push({ description: descriptions[stripBullets(quoted)] ?? '', tla, typeScript: [] });
    rows.at(-1).typeScript.push({ line, text: statement });
  }
  return rows;
}

/** Adds to each row the lines of production code that quote its conjunct. */
function addProductionLines(rows, production) {
  const quotingLines = production.flatMap(({ file, lines }) =>
    lines.flatMap(({ line, text }) => {
      const { code, quoted } = splitComment(text);
      return quoted === '' ? [] : [{ file, quoted, line, text: code.trim() }];
    }),
  );
  const unmatched = quotingLines.find(({ quoted }) => !rows.some((row) => isQuoted(row, quoted)));
  if (unmatched !== undefined)
    throw new Error(
      `${unmatched.file}:${unmatched.line} quotes "${unmatched.quoted}", which matches no line of the action`,
    );
  return rows.map((row) => ({
    ...row,
    production: quotingLines
      .filter(({ quoted }) => isQuoted(row, quoted))
      .map(({ line, text }) => ({ line, text })),
  }));
}

const isQuoted = ({ tla }, quoted) => isSameText(stripBullets(tla.text), stripBullets(quoted));

/** Splits a line into its code and the text of its trailing comment. */
function splitComment(text) {
  const [, code = text, quoted = ''] = /^(.*?\S)\s*\/\/ (.*)$/.exec(text) ?? [];
  return { code, quoted };
}

/** Strips leading conjunction and disjunction bullets. */
const stripBullets = (text) => text.replace(/^(?:\s|IN\b|\/\\|\\\/(?!\w))+/, '').trim();
const normalize = (text) =>
  text
    .replace(/\\\*.*|\(\*.*?\*\)/g, '')
    .replace(/\s+/g, ' ')
    .trim();
const isSameText = (a, b) => normalize(a) === normalize(b);

/** The lines of a TLA+ definition, up to the next blank line or rule. */
function definitionLines(text, first) {
  const lines = text.split('\n').slice(first - 1);
  const end = lines.findIndex((line) => /^(?:\s*$|----)/.test(line));
  return lines.slice(0, end).map((line, index) => ({ line: first + index, text: line }));
}

/** The lines of a function, up to its closing brace. */
function functionLines(text, first) {
  const lines = text.split('\n').slice(first - 1);
  const start = lines.findIndex((line) => /^(?:export )?(?:async )?function|^export const /.test(line));
  const end = lines.findIndex((line, index) => index > start && (line === '}' || line === '});'));
  return lines.slice(start, end + 1).map((line, index) => ({ line: first + start + index, text: line }));
}

/** The functions of `@synod/roles` that have a `@spec` tag. */
function productionFunctions(workspace) {
  const dir = join(workspace, 'packages/cluster/roles/src');
  const files = readdirSync(dir, { recursive: true }).filter((file) => /(?<!\.test)\.ts$/.test(file));
  return files.toSorted().flatMap((file) => {
    const text = readFileSync(join(dir, file), 'utf8');
    return [...text.matchAll(/@spec (\w+!\w+)(?: \(\w+\))?\n/g)].map(({ 1: action, index }) => {
      const first = text.slice(0, index).split('\n').length;
      return { action, file: `packages/cluster/roles/src/${file}`, lines: functionLines(text, first) };
    });
  });
}
