import type { Mistake } from './bug.js';
import { acceptorBugs } from './bugs/acceptor.js';
import { learnerBugs } from './bugs/learner.js';
import { ledgerBugs } from './bugs/ledger.js';
import { logBugs } from './bugs/log.js';
import { proposerBugs } from './bugs/proposer.js';
import { serviceBugs } from './bugs/services.js';
import { hiddenMistakes } from './bugs/undetectable.js';

/** The seeded bugs that the checks must detect. */
export const mistakes: readonly Mistake[] = [
  ...acceptorBugs,
  ...ledgerBugs,
  ...proposerBugs,
  ...learnerBugs,
  ...logBugs,
  ...serviceBugs,
];

export { hiddenMistakes };

/** Formats the catalogue of seeded bugs as Markdown, for docs/seeded-bugs.md. */
export function protocolMarkdown(): string {
  const rows = mistakes.map((bug) => row(bug.id, bug.mistake, bug.scenario.name));
  const hidden = hiddenMistakes.map((bug) => row(bug.id, bug.mistake, bug.proof));
  return `${[
    '# Mistakes in the protocol',
    '',
    'What people get wrong when they write Paxos, a replicated log or services on top of one, made on purpose in copies of the compiled',
    '`packages/cluster/roles`, `packages/cluster/replica` and `packages/cluster/services`. `synod mutants --protocol` runs each in simulated clusters, with the seeds',
    '1, 2, … and at most 2,000 of them, and holds every run against `Paxos.tla` or `ReplicatedLog.tla`; it prints which check said no, after',
    'how many runs, and the sentence it said. Mistakes in the services are tried with one check each, made as their users would see it: in one',
    'process, with lost answers, members that are cut off, and sessions that end.',
    '',
    'Exit code 1 if one survives, or if the code without the mistake is not accepted by the same check. `--only TEXT` tries those whose id',
    'contains the text, such as `--only log-` for those of the log, and `--only lock/` for those of locks; `--json` prints for programs.',
    '',
    'This page is what `synod mutants --protocol --list --markdown` prints.',
    '',
    `## ${mistakes.length} that are caught`,
    '',
    ...table('mistake', 'what it is', 'where it is tried', rows),
    '',
    `## ${hiddenMistakes.length} that nobody can catch`,
    '',
    'Their executions are behaviours of `Paxos.tla`, so that no trace shows them. The command holds 100 runs of each against it all the same;',
    'if one were rejected, the proof would be wrong, and the exit code 1. Three have a witness: code that compares the two in every state in',
    'which the proof says that they are equal.',
    '',
    ...table('mistake', 'what it is', 'why', hidden),
  ].join('\n')}\n`;
}

type Row = readonly string[];

function row(id: Mistake['id'], ...cells: readonly string[]): Row {
  return [`\`${id}\``, ...cells.map((cell) => cell.replaceAll('|', '\\|'))];
}

function table(first: string, second: string, third: string, rows: readonly Row[]): readonly string[] {
  return [[first, second, third], ['---', '---', '---'], ...rows].map((cells) => `| ${cells.join(' | ')} |`);
}
