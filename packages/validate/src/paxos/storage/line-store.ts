import type { Ballot } from '@synod/models/internal';
import type { Json } from '@synod/tla';
import { parametersJson, type TraceEvent } from '@synod/trace-validation/internal';
import { type Action, type Line, type LineFields, type Logged, signatures } from '../lines.js';
import { type Parameters, type PromiseReport, readReport } from '../promise-report.js';
import { cached } from './cached.js';
import { PagedArray, Pager, wordMask } from './pager.js';
import { JsonList, Texts } from './texts.js';

const actions = Object.keys(signatures) as readonly Action[];

/** The columns of a line. Most hold the id of a text. A row lies within one page. */
const column = { action: 0, node: 1, group: 2, key: 3, ballot: 4, value: 5, nextOfKey: 6, layout: 7 };
const rowLength = 8;

/** What a report quotes of a line that has no layout. The column then holds the id of this, negated. */
type Verbatim = readonly [params: Json, process: string | null, seq: number | null];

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
  /** The file and the number of each line. */
  readonly #places = this.createArray();
  readonly #verbatim = new JsonList<Verbatim>(this.#pager);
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

  slotOf(key: number): string | undefined {
    return /^[sc][\d,]+ (.*)$/s.exec(this.texts.textOf(key))?.[1];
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
    const { place, parameters, process = null, seq = null } = event;
    const params = parameters === undefined ? null : parametersJson(parameters);
    const layout = process === null && seq === null ? layoutOf(params) : 0;
    row.push(0, layout || -this.#verbatim.push([params, process, seq]));
    this.#rows.pageOf(this.length * rowLength, true).set(row, (this.length * rowLength) & wordMask);
    this.#places.set(2 * this.length, idOf(place.file ?? ''));
    this.#places.set(2 * this.length + 1, place.line ?? 0);
    this.length += 1;
    const last = this.#chains.get(2 * key + 1);
    if (last === 0) this.#chains.set(2 * key, this.length);
    else this.#rows.set((last - 1) * rowLength + column.nextOfKey, this.length);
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
    return new StoredLine(this, index, this.#rows.pageOf(index * rowLength, false));
  }

  *withKey(key: number): Generator<Line> {
    for (let link = this.#chains.get(2 * key); link > 0; link = this.#cell(link - 1, column.nextOfKey))
      yield this.at(link - 1);
  }

  /** The first line of each key. */
  *firstLines(): Generator<Line> {
    for (let key = 1; key <= this.texts.count; key++)
      if (this.#chains.get(2 * key) > 0) yield this.at(this.#chains.get(2 * key) - 1);
  }

  #cell(index: number, offset: number): number {
    return this.#rows.get(index * rowLength + offset);
  }

  loggedAt(index: number): Logged {
    const layout = this.#cell(index, column.layout);
    const [params, process, seq] =
      layout < 0 ? this.#verbatim.at(-layout) : [paramsOf(layout, this.at(index)), null, null];
    return {
      ...(process !== null && { process }),
      ...(seq !== null && { seq }),
      file: this.texts.textOf(this.#places.get(2 * index)),
      line: this.#places.get(2 * index + 1),
      params,
    };
  }
}

const names = ['', 'node', 'group', 'slot', 'ballot', 'value'] as const;

/**
 * Named scalars can be restored from their line, given four bits each: the name, and whether the line has the text
 * without quotes. Returns 0 for other parameters.
 */
function layoutOf(params: Json): number {
  if (Array.isArray(params)) return 0;
  let layout = 0;
  for (const name in params as object) {
    const type = typeof (params as Record<string, Json>)[name];
    const position = names.indexOf(name as 'node');
    if (type === 'object' || type === 'undefined' || position < 0) return 0;
    layout = 16 * layout + 2 * position + Number(type === 'string' && name !== 'value');
  }
  return layout;
}

function paramsOf(layout: number, line: Line): Record<string, Json> {
  const name = names[(layout % 16) >> 1];
  if (!name) return {};
  const text = name === 'ballot' ? line.ballot.text : (line[name] as string);
  return { ...paramsOf(layout >> 4, line), [name]: layout % 2 === 1 ? text : (JSON.parse(text) as Json) };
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

  constructor(store: LineStore, index: number, page: Int32Array) {
    this.#store = store;
    this.index = index;
    const cell = (offset: number): number => page[((index * rowLength) & wordMask) + offset] as number;
    this.action = actions[cell(column.action)] as Action;
    this.key = cell(column.key);
    this.groupId = cell(column.group);
    this.valueId = cell(column.value);
    // Reading a text may evict the page.
    const ballotId = cell(column.ballot);
    this.node = store.texts.textOf(cell(column.node));
    this.ballot = store.ballotOf(ballotId);
  }

  get group(): string | undefined {
    return this.groupId === 0 ? undefined : this.#store.texts.textOf(this.groupId);
  }

  get slot(): string | undefined {
    return this.#store.slotOf(this.key);
  }

  get value(): string {
    return this.#store.texts.textOf(this.valueId);
  }

  /** Parameters with a report are stored verbatim. */
  get report(): PromiseReport | undefined {
    return readReport(this.action, this.logged.params as Parameters);
  }

  get logged(): Logged {
    return this.#store.loggedAt(this.index);
  }
}
