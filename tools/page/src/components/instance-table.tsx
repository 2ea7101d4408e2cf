import type { InstancesReport } from '@synod/conformance/internal';
import { keyText } from '@synod/conformance/text/internal';
import { thousands } from '@synod/tla/internal';
import type { JSX } from 'preact';
import { verdictLabel } from '../describe/trace.js';

interface InstanceTableProps {
  readonly instances: InstancesReport;
  readonly position: number;
  readonly select: (position: number) => void;
}

/** Lists the instances of a partitioned log that its report explains. */
export function InstanceTable({ instances, position, select }: InstanceTableProps): JSX.Element {
  const { reports, diverging, inconclusive } = instances;
  const omitted = diverging + inconclusive - reports.length;
  return (
    <table class="verdicts" aria-label="Instances">
      <tbody>
        {reports.map(({ key, verdict, divergence, afterFinal, matched, events }, index) => (
          <tr key={index} aria-current={index === position ? 'true' : undefined}>
            <th scope="row">
              <button type="button" onClick={() => select(index)}>
                {keyText(key)}
              </button>
            </th>
            <td class={verdict === 'diverges' ? 'violation' : ''}>
              {verdictLabel(verdict)}
              {divergence?.first.line !== undefined && ` at line ${divergence.first.line}`}
            </td>
            <td>
              {afterFinal === true
                ? 'after its final event'
                : `${thousands(matched)} of ${thousands(events)} events match`}
            </td>
          </tr>
        ))}
        {omitted > 0 && (
          <tr>
            <td class="muted" colSpan={3}>
              and {thousands(omitted)} more
            </td>
          </tr>
        )}
      </tbody>
    </table>
  );
}
