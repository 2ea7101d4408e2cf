// The actions of Paxos and Voting in words, TLA+ and TypeScript, a condition a row, and the functions of the running program that take
// them. The links are those that specrefs checks: a trailing comment quotes the line of the specification.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { compareText } from '@synod/specrefs';

/** Actions in the order in which people meet them, by their modules. */
const actions = {
  Paxos: ['Phase1a', 'Phase1b', 'Phase2a', 'Phase2b'],
  Voting: ['IncreaseMaxBal', 'VoteFor'],
};

/** @param workspace the folder that has `specs` and `packages` */
export async function actionTexts(workspace) {
  const folders = { Consensus: 'consensus', Voting: 'voting', Paxos: 'paxos' };
  const packages = Object.entries(folders).map(([name, folder]) => [
    name,
    join(workspace, 'packages', folder),
  ]);
  const { references } = await compareText(join(workspace, 'specs'), Object.fromEntries(packages));
  const words = JSON.parse(readFileSync(join(import.meta.dirname, 'condition-words.json'), 'utf8'));
  const functions = programFunctions(workspace);
  return Object.entries(actions).flatMap(([module, names]) =>
    names.map((name) => {
      const { specFile, specLine, file, line } = references.find(
        (one) => one.module === module && one.name === name,
      );
      const spec = definitionLines(readFileSync(specFile, 'utf8'), specLine);
      const code = functionLines(readFileSync(file, 'utf8'), line);
      const program = functions.filter(({ of }) => of === `${module}!${name}`);
      return {
        module,
        name,
        says: words[`${module}!${name}`],
        typeScript: file.slice(workspace.length + 1),
        rows: withProgram(rowsOf(spec, code, words), program),
        program: program.map(({ file: own, lines }) => ({ file: own, lines })),
      };
    }),
  );
}

/** Each line of the specification with the code that quotes it. Code that quotes nothing belongs to what stands before it. */
function rowsOf(spec, code, words) {
  const rows = [{ words: '', tla: [spec[0]], typeScript: [] }];
  let next = 1;
  for (const { line, text } of code) {
    const { own, quoted } = split(text);
    if (quoted !== '') {
      const at = spec.findIndex(({ text: one }, index) => index >= next && same(one, quoted));
      const tla = at < 0 ? [{ text: `   ${quoted}` }] : [spec[at]];
      if (at >= 0) next = at + 1;
      rows.push({ words: words[bare(quoted)] ?? '', tla, typeScript: [] });
    }
    rows.at(-1).typeScript.push({ line, text: own });
  }
  return rows;
}

/** The lines of the running program that quote a line of the specification stand in its row. */
function withProgram(rows, program) {
  const quoting = program.flatMap(({ file, lines }) =>
    lines.flatMap(({ line, text }) => {
      const { own, quoted } = split(text);
      return quoted === '' ? [] : [{ file, quoted, line, text: own.trim() }];
    }),
  );
  const lost = quoting.find(({ quoted }) => !rows.some((row) => isQuoted(row, quoted)));
  if (lost !== undefined)
    throw new Error(`${lost.file}:${lost.line} quotes "${lost.quoted}", and no line of the action says so`);
  return rows.map((row) => ({
    ...row,
    program: quoting.filter(({ quoted }) => isQuoted(row, quoted)).map(({ line, text }) => ({ line, text })),
  }));
}

const isQuoted = ({ tla: [first] }, quoted) => same(bare(first.text), bare(quoted));

/** A line of code, and what its trailing comment quotes. */
function split(text) {
  const [, own = text, quoted = ''] = /^(.*?\S)\s*\/\/ (.*)$/.exec(text) ?? [];
  return { own, quoted };
}

/** Without the bullets before it. */
const bare = (text) => text.replace(/^(?:\s|IN\b|\/\\|\\\/(?!\w))+/, '').trim();
const plain = (text) =>
  text
    .replace(/\\\*.*|\(\*.*?\*\)/g, '')
    .replace(/\s+/g, ' ')
    .trim();
const same = (one, other) => plain(one) === plain(other);

/** A definition: up to the blank line after it. */
function definitionLines(text, first) {
  const lines = text.split('\n').slice(first - 1);
  const end = lines.findIndex((line) => line.trim() === '');
  return lines.slice(0, end).map((line, index) => ({ line: first + index, text: line }));
}

/** A function: up to the brace that closes it. */
function functionLines(text, first) {
  const lines = text.split('\n').slice(first - 1);
  const begin = lines.findIndex((line) => /^(?:export )?(?:async )?function/.test(line));
  const end = lines.indexOf('}', begin);
  return lines.slice(begin, end + 1).map((line, index) => ({ line: first + begin + index, text: line }));
}

/** The functions of the roles that say which action they take. */
function programFunctions(workspace) {
  const folder = join(workspace, 'packages/cluster/roles/src');
  const files = readdirSync(folder, { recursive: true }).filter((file) => /(?<!\.test)\.ts$/.test(file));
  return files.toSorted().flatMap((file) => {
    const text = readFileSync(join(folder, file), 'utf8');
    return [...text.matchAll(/@spec (\w+!\w+)(?: \(\w+\))?\n/g)].map(({ 1: of, index }) => {
      const first = text.slice(0, index).split('\n').length;
      return { of, file: `packages/cluster/roles/src/${file}`, lines: functionLines(text, first) };
    });
  });
}
