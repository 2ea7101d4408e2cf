import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { EnabledStep } from '../types.js';
import { imageText, levelTitle, type RunImages } from './describe.js';
import type { RefinementInfo } from './types.js';

interface TimelineProps {
  readonly info: RefinementInfo;
  readonly run: readonly EnabledStep[];
  readonly images: RunImages;
  readonly position: number;
  readonly goTo: (position: number) => void;
}

/** A run, with one row per level and one column per step. */
export function Timeline({ info, run, images, position, goTo }: TimelineProps): JSX.Element {
  const scroller = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    // `scrollIntoView` would also scroll the page away from the columns.
    const cell = scroller.current?.querySelector<HTMLElement>('td.selected');
    if (cell)
      scroller.current?.scrollTo(cell.offsetLeft + cell.offsetWidth - scroller.current.clientWidth * 0.8, 0);
  }, [position, images.length]);
  const selected = (index: number): string => (index === position ? 'selected' : '');
  return (
    <div class="timeline" ref={scroller}>
      <table>
        <tbody>
          <tr>
            <th scope="row">{info.module}</th>
            {run.map(({ label }, index) => {
              const isViolation = images[index]?.some(({ kind }) => kind === 'violation') === true;
              return (
                <td
                  key={index}
                  class={`${selected(index)} ${isViolation ? 'violation' : index > 0 ? 'step' : ''}`}
                >
                  <button
                    type="button"
                    tabIndex={index === position ? 0 : -1}
                    aria-current={index === position ? 'step' : undefined}
                    onClick={() => goTo(index)}
                  >
                    {index > 0 && <small>{index} </small>}
                    {index === 0 ? 'initial state' : label}
                  </button>
                </td>
              );
            })}
          </tr>
          {info.levels.map((level, row) => (
            <tr key={row}>
              <th scope="row">{levelTitle(level, info)}</th>
              {run.map((_, index) => {
                const image = images[index]?.[row];
                return (
                  <td key={index} class={`${selected(index)} ${image?.kind ?? ''}`}>
                    {/* The keyboard reaches a step through the first row. */}
                    <button type="button" tabIndex={-1} onClick={() => goTo(index)}>
                      {image === undefined ? '…' : imageText(image)}
                    </button>
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
