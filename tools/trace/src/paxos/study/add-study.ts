import { type Add, described } from '../../terminal/command-parts.js';
import type { ValenceOptions } from '../valence/valence-command.js';
import type { StudyOptions } from './study-command.js';

export const addStudy: Add = described(
  `
Compares algorithms by which nodes try to agree on a value, the simplest first and Paxos last. For each, it searches for runs that go wrong. It prints a table. Exit code 1: a result differs from the expected one.
[algorithm...]  the names of their models (default: all)
--tlc           let TLC judge the same (needs Java, and some minutes)
--json          print the result as JSON, with the runs
synod study
synod study Majority --json`,
  async ({ project, color }, models: string[], options: Omit<StudyOptions, 'color'>) =>
    (await import('./study-command.js')).studyCommand(await project(), models, { ...options, color }),
);

export const addValence: Add = described(
  `
For an algorithm that should decide one value: finds the states in which several values can still be decided, and those in which the next step of one process determines the value. If that process has crashed, the others wait for ever.
<model>                a specification of your own (NAME.tla), or a model that comes with synod
--cfg <file>           the cfg file with the constants (default: NAME.cfg beside NAME.tla)
--decided <name>       a definition: the set of the decisions made so far (default: Answers, chosen or V!chosen)
--process <constants>  the constants that are sets of processes, or the parameters that name a process (default: Acceptor, Ballot, Node, Process, Proposer and Server, if there are any)
--crash <actions>      the steps that are crashes (default: Crash)
--limit <n>            give up when there are more states than this (default: 3000000)
--json                 print the result as JSON
synod valence Majority
synod valence Majority --decided Answers --process Node`,
  async ({ project, color }, model: string, options: Given) => {
    const { valenceCommand } = await import('../valence/valence-command.js');
    const { cfgOf } = await import('../../checker/open/named-specification.js');
    const { process: processes, crash: crashes, decided, limit, json = false } = options;
    const given = { decided, processes, crashes, limit, json, color, config: cfgOf(options) };
    return valenceCommand(project, model, given);
  },
);

type Given = Pick<ValenceOptions, 'json' | 'decided' | 'limit'> & {
  readonly cfg?: string;
  readonly config?: string;
  readonly process?: readonly string[];
  readonly crash?: readonly string[];
};
