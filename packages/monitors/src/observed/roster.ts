import { InputError } from '@synod/tla';
import { clientActions } from './machine/state-machines.js';
import type { Step } from './steps.js';

export type AnyStep = Step & {
  readonly candidate?: string | null;
  readonly index?: number;
  readonly voters?: readonly string[];
};

/** What the lines of a run show of its servers. */
export class Roster {
  /** The servers that have lines, and are not only clients. */
  readonly replicas: Set<string> = new Set();
  /** The servers that received a vote. */
  readonly candidates: Set<string> = new Set();
  /** The latest configurations from before FirstIndex. There is more than one if the servers disagree. */
  readonly initialVoters: Map<string, readonly string[]> = new Map();
  changesMembership = false;
  readonly #firstIndex: number;
  #initialIndex = Number.NEGATIVE_INFINITY;

  constructor(firstIndex: number) {
    this.#firstIndex = firstIndex;
  }

  add({ action, server, candidate, voters, index = 0 }: AnyStep): void {
    if (!clientActions.has(action)) this.replicas.add(server);
    if (typeof candidate === 'string') this.candidates.add(candidate);
    if (voters === undefined) return;
    if (index >= this.#firstIndex) this.changesMembership = true;
    else if (voters.length > 0 && index >= this.#initialIndex) {
      if (index > this.#initialIndex) this.initialVoters.clear();
      this.#initialIndex = index;
      this.initialVoters.set(JSON.stringify(voters), voters);
    }
  }
}

export function askForVoters(problem: string, file: string | undefined): never {
  const flag = file === undefined ? '' : ", or pass --constant 'Voters=[...]'";
  const message = `${problem}. List the initial voters in the header: "constants": {"Voters": [...]}${flag}.`;
  throw new InputError('no-constants', message, { file });
}

/** @throws InputError if there are Configure lines that leave the initial voters open */
export function configuredVoters(
  { initialVoters, changesMembership }: Roster,
  file: string | undefined,
): readonly string[] | undefined {
  const [voters, other] = initialVoters.values();
  if (other !== undefined) askForVoters('the servers report different initial configurations', file);
  if (voters === undefined && changesMembership)
    askForVoters('the membership changes, so not every server may be an initial voter', file);
  return voters;
}

/** For a run with a malformed line. Its unread lines may have the voters, so it would be wrong to ask for them. */
export function likelyVoters({ initialVoters, replicas }: Roster): readonly string[] {
  return initialVoters.values().next().value ?? [...replicas].toSorted();
}

/** Libraries save "no vote" as one of these values. A real candidate would have logged its own vote. */
export function placeholderVote(
  candidates: ReadonlySet<string>,
  servers: Pick<ReadonlySet<string>, 'has'>,
): string | undefined {
  const name = ['0', '-1', 'null', 'nil'].find((id) => candidates.has(id) && !servers.has(id));
  return name && `But the candidate ${name} has no lines. If it stands for no vote, log "None" instead`;
}
