import type { Ballot } from '@synod/models/internal';
import type { Json } from '@synod/tla';
import { parametersJson, type TraceEvent } from '@synod/trace-validation/internal';
import { type Action, type Line, type LineFields, type Logged, signatures } from '../lines.js';
import { cached } from './cached.js';
import { PagedArray, Pager } from './pager.js';
import { JsonList, Texts } from './texts.js';

const actions = Object.keys(signatures) as readonly Action[];

/** The columns of a line. Most hold the id of a text. */
const column = { action: 0, node: 1, group: 2, key: 3, ballot: 4, value: 5, nextOfKey: 6, count: 7 } as const;

type LoggedRow = readonly [
  file: number,
  line: number,
  params: Json,
  process: string | null,
  seq: number | null,
];

/** The lines of a run, by index and by key. */
export class LineStore {
  length = 0;
  readonly #pager = new Pager();
  readonly texts: Texts = new Texts(this.#pager);
  readonly ballotOf: (id: number) => Ballot = cached((id) => JSON.parse(this.texts.textOf(id)) as Ballot);
  readonly ballotId: (ballot: Ballot) => number = cached((ballot) => this.texts.idOf(JSON.stringify(ballot)));
  readonly #acceptorKeys = cached((groupId: number) =>
    cached((node: string) => this.texts.idOf(`a${groupId} ${node}`)),
  );
  readonly #rows = this.createArray();
  readonly #logged = new JsonList<LoggedRow>(this.#pager);
  /** The first and the last line of each key. Links count from 1. */
  readonly #chains = this.createArray();

  /** An array that shares the store's memory limit and lifetime. */
  createArray(): PagedArray {
    return new PagedArray(this.#pager);
  }

  close(): void {
    this.#pager.close();
  }

  slotKey(groupId: number, slot: string | undefined): number {
    return this.texts.idOf(slot === undefined ? `s${groupId}` : `s${groupId} ${slot}`);
  }

  /** The same for a slot in every group. */
  positionKey({ slot = '' }: Line): number {
    return this.texts.idOf(`l ${slot}`);
  }

  acceptorKey(groupId: number, node: string): number {
    return this.#acceptorKeys(groupId)(node);
  }

  promiseKey(groupId: number, node: string, ballot: Ballot): number {
    return this.texts.idOf(`p${groupId} ${ballot.key} ${node}`);
  }

  add(fields: LineFields, event: TraceEvent): void {
    const { idOf } = this.texts;
    const { action, node, group, ballot, value } = fields;
    const groupId = group === undefined ? 0 : idOf(group);
    const key = this.#keyOf(fields, groupId);
    const row = [actions.indexOf(action), idOf(node), groupId, key, this.ballotId(ballot), idOf(value)];
    for (let i = 0; i < row.length; i++) this.#rows.set(this.length * column.count + i, row[i] as number);
    const { place, parameters, process = null, seq = null } = event;
    this.length = this.#logged.push([
      idOf(place.file ?? ''),
      place.line ?? 0,
      parameters === undefined ? null : parametersJson(parameters),
      process,
      seq,
    ]);
    const last = this.#chains.get(2 * key + 1);
    if (last === 0) this.#chains.set(2 * key, this.length);
    else this.#rows.set((last - 1) * column.count + column.nextOfKey, this.length);
    this.#chains.set(2 * key + 1, this.length);
  }

  #keyOf({ action, node, slot, ballot, value }: LineFields, groupId: number): number {
    if (action === 'Request') return this.texts.idOf(value);
    if (action === 'PromiseAll') return this.promiseKey(groupId, node, ballot);
    if (action === 'Configure')
      return this.texts.idOf(`c${[groupId, this.texts.idOf(node), this.texts.idOf(value)].join()} ${slot}`);
    return this.slotKey(groupId, slot);
  }

  at(index: number): Line {
    return new StoredLine(this, index);
  }

  *withKey(key: number): Generator<Line> {
    for (let link = this.#chains.get(2 * key); link > 0; link = this.cell(link - 1, column.nextOfKey))
      yield this.at(link - 1);
  }

  /** The first line of each key. */
  *firstLines(): Generator<Line> {
    for (let key = 1; key <= this.texts.count; key++)
      if (this.#chains.get(2 * key) > 0) yield this.at(this.#chains.get(2 * key) - 1);
  }

  cell(index: number, offset: number): number {
    return this.#rows.get(index * column.count + offset);
  }

  loggedAt(index: number): Logged {
    const [file, line, params, process, seq] = this.#logged.at(index + 1);
    return {
      ...(process !== null && { process }),
      ...(seq !== null && { seq }),
      file: this.texts.textOf(file),
      line,
      params,
    };
  }
}

/** Only reports need most of the texts, so those are read on demand. */
class StoredLine implements Line {
  readonly #store: LineStore;
  readonly index: number;
  readonly action: Action;
  readonly node: string;
  readonly ballot: Ballot;
  readonly key: number;
  readonly groupId: number;
  readonly valueId: number;

  constructor(store: LineStore, index: number) {
    this.#store = store;
    this.index = index;
    this.action = actions[store.cell(index, column.action)] as Action;
    this.node = store.texts.textOf(store.cell(index, column.node));
    this.ballot = store.ballotOf(store.cell(index, column.ballot));
    this.key = store.cell(index, column.key);
    this.groupId = store.cell(index, column.group);
    this.valueId = store.cell(index, column.value);
  }

  get group(): string | undefined {
    return this.groupId === 0 ? undefined : this.#store.texts.textOf(this.groupId);
  }

  get slot(): string | undefined {
    return /^[sc][\d,]+ (.*)$/s.exec(this.#store.texts.textOf(this.key))?.[1];
  }

  get value(): string {
    return this.#store.texts.textOf(this.valueId);
  }

  get logged(): Logged {
    return this.#store.loggedAt(this.index);
  }
}
