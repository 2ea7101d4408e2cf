import { key, type TlaValue } from '@synod/tla';
import type { JSX } from 'preact';
import { elementsOf, entriesOf, fieldsOf, parseCached } from '../state/values.js';
import type { StateText } from '../types.js';

interface TablesProps {
  readonly state: StateText;
  readonly before: StateText | undefined;
}

/**
 * Shows the variables of a state. Functions with the same domain share a table, each set of records has its own, and
 * other values are shown as text.
 */
export function StateTables({ state, before }: TablesProps): JSX.Element {
  const groups = new Map<string, string[]>();
  const records: string[] = [];
  const scalars: string[] = [];
  for (const [name, text] of Object.entries(state)) {
    const value = parseCached(text);
    const rows = entriesOf(value)?.map(([argument]) => argument);
    if (rows !== undefined && rows.length > 0) {
      const domain = rows.join('\n');
      groups.set(domain, [...(groups.get(domain) ?? []), name]);
    } else if (
      elementsOf(value).length > 0 &&
      elementsOf(value).every((element) => fieldsOf(element) !== undefined)
    ) {
      records.push(name);
    } else scalars.push(name);
  }
  return (
    <div class="tables">
      {[...groups].map(([domain, names]) => (
        <FunctionTable key={domain} names={names} rows={domain.split('\n')} state={state} before={before} />
      ))}
      {records.map((name) => (
        <RecordTable key={name} name={name} text={state[name] as string} before={before?.[name]} />
      ))}
      {scalars.length > 0 && (
        <table>
          <tbody>
            {scalars.map((name) => (
              <tr key={name}>
                <th scope="row">{name}</th>
                <ValueCell current={state[name] as string} before={before?.[name]} />
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </div>
  );
}

/** A cell that also shows the old value if it has changed. */
function ValueCell({ current, before }: { current: string; before: string | undefined }): JSX.Element {
  if (before === undefined || before === current) return <td>{current}</td>;
  const isShort = before.length + current.length < 60;
  return (
    <td class="changed">
      {isShort && <s>{before} → </s>}
      {current}
    </td>
  );
}

function FunctionTable(
  props: TablesProps & { names: readonly string[]; rows: readonly string[] },
): JSX.Element {
  const { names, rows, state, before } = props;
  const columns = names.map((name) => [name, entryTexts(state[name]), entryTexts(before?.[name])] as const);
  return (
    <table>
      <thead>
        <tr>
          <td />
          {names.map((name) => (
            <th scope="col" key={name}>
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={row}>
            <th scope="row">{row}</th>
            {columns.map(([name, current, previous]) => (
              <ValueCell key={name} current={current.get(row) ?? ''} before={previous.get(row)} />
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function entryTexts(text: string | undefined): ReadonlyMap<string, string> {
  const entries = text === undefined ? [] : (entriesOf(parseCached(text)) ?? []);
  return new Map(entries.map(([argument, value]) => [argument, key(value)]));
}

function RecordTable({
  name,
  text,
  before,
}: {
  name: string;
  text: string;
  before: string | undefined;
}): JSX.Element {
  const elements = elementsOf(parseCached(text));
  const previous = new Set(
    before === undefined ? [] : elementsOf(parseCached(before)).map((element) => key(element)),
  );
  const records = elements.map((element) => fieldsOf(element) as { readonly [field: string]: TlaValue });
  const fields = [...new Set(records.flatMap((record) => Object.keys(record)))];
  const first = fields.filter((field) => field === 'type');
  const columns = [...first, ...fields.filter((field) => field !== 'type')];
  return (
    <table>
      <caption>{name}</caption>
      <thead>
        <tr>
          {columns.map((field) => (
            <th scope="col" key={field}>
              {field}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {elements.map((element, index) => (
          <tr key={key(element)} class={before !== undefined && !previous.has(key(element)) ? 'changed' : ''}>
            {columns.map((field) => {
              const record = records[index] ?? {};
              const value = Object.hasOwn(record, field) ? record[field] : undefined;
              return <td key={field}>{value === undefined ? '' : key(value)}</td>;
            })}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
