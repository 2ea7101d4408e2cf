import { type Adapter, processAdapter } from '@synod/conformance';
import { chooseModels, type ModelEntry, openModel, type Project } from '@synod/models/internal';
import { type LogModel, logAdapter, type PaxosModel, rolesAdapter } from '@synod/simulator';
import type { Constants } from '@synod/spec';
import { InputError, TlaSet, type TlaValue, toJson } from '@synod/tla';
import type { DriveCommandOptions } from './command.js';

/** The implementation under test. The caller must close it. */
export interface Implementation {
  readonly adapter: Adapter;
  close(): Promise<void>;
}

/**
 * Starts the program under test, whose command line is the second argument. With `--roles`, it uses Synod's own Paxos
 * implementation instead.
 *
 * @throws InputError if `--roles` is used with a model of an unsupported module
 */
export async function openImplementation(
  openProject: () => Promise<Project>,
  [program = '', ...args]: readonly string[],
  { roles, restart = false, model = '', timeout, snapshot = false }: DriveCommandOptions,
): Promise<Implementation> {
  if (roles !== true) {
    const adapter = processAdapter(program, args, { snapshot, ...(timeout !== undefined && { timeout }) });
    return { adapter, close: () => adapter.close() };
  }
  const project = await openProject();
  const [entry] = chooseModels(project, [model], () => false) as [ModelEntry];
  if (entry.module !== 'Paxos' && entry.module !== 'MultiPaxosLeader') {
    const message = `--roles supports only Paxos and MultiPaxosLeader, but ${entry.name} is a model of ${entry.module}; try --model MCPaxosTiny`;
    throw new InputError('options', message);
  }
  const { constants } = await openModel(project, entry);
  const adapter =
    entry.module === 'Paxos'
      ? rolesAdapter(paxosModel(constants), { restart })
      : logAdapter(logModel(constants), { restart });
  return { adapter, close: async () => {} };
}

/** Extracts the constants that Paxos and MultiPaxosLeader share. They have already been validated. */
function paxosModel({ Acceptor, Quorum, Ballot }: Constants): PaxosModel {
  return {
    acceptors: elements(Acceptor).map(valueText),
    quorums: elements(Quorum).map((quorum) => elements(quorum).map(valueText)),
    lastBallot: Math.max(...elements(Ballot).map(Number)),
  };
}

/** Extracts the constants of MultiPaxosLeader. */
function logModel(constants: Constants): LogModel {
  const { Slot, Noop } = constants;
  return {
    ...paxosModel(constants),
    lastSlot: Math.max(...elements(Slot).map(Number)),
    noop: Noop === undefined ? '' : valueText(Noop),
  };
}

function elements(set: TlaValue | undefined): readonly TlaValue[] {
  return set instanceof TlaSet ? set.elements : [];
}

function valueText(value: TlaValue): string {
  const json = toJson(value);
  return typeof json === 'string' ? json : JSON.stringify(json);
}
