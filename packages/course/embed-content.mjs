// Writes dist/embedded.js, which embeds the chapters, the exercises and their specifications, because a browser cannot
// read files.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const read = (path) => readFileSync(join(import.meta.dirname, path), 'utf8').replaceAll('\r\n', '\n');
const list = (dir) =>
  readdirSync(join(import.meta.dirname, dir))
    .filter((name) => name.includes('.'))
    .toSorted();
const entries = (prefix, dir, names = list(dir)) =>
  names.map((name) => [`${prefix}/${name}`, read(`${dir}/${name}`)]);
const modules = (names) => names.split(' ').map((name) => `${name}.tla`);

const content = Object.fromEntries([
  ...entries('chapters', '../../docs/learn'),
  ...entries('chapters/pictures', '../../docs/learn/pictures'),
  ...entries('exercises', 'exercises'),
  ...entries('models', 'models'),
  ...entries('specs', '../../specs', modules('Consensus Voting Paxos PaxosMadeSimple')),
  ...entries('specs', '../../specs/study', modules('Study Failover Revote Majority')),
  ...entries('kit', '../../specs', [
    ...modules('ObservedPaxosRules ObservedPaxosTrace'),
    'ObservedPaxosTrace.cfg',
  ]),
]);
writeFileSync(
  join(import.meta.dirname, 'dist/embedded.js'),
  `export const content = ${JSON.stringify(content)};\n`,
);
