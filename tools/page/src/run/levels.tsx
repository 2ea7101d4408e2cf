import type { JSX } from 'preact';
import { ConditionLine, ErrorMessage, Panel } from '../components/common.js';
import { StateTables } from '../components/state-tables.js';
import { CodeLines } from './action-panel.js';
import { imageText } from './describe.js';
import type { CodeLine, Level, StepImage } from './types.js';

interface LevelProps {
  readonly title: string;
  readonly level: Level;
  readonly image: StepImage | undefined;
}

/** The step of one abstract specification, with its guards, or those that break. */
export function LevelStep({ title, level, image }: LevelProps): JSX.Element {
  return (
    <div class="level">
      <h3>
        {title} <code class={image?.kind}>{image === undefined ? '…' : imageText(image)}</code>
      </h3>
      {image?.problem !== undefined && <ErrorMessage problem={image.problem} />}
      {image?.kind === 'unconstrained' && (
        <p class="muted small">The property allows this without a counterpart in {level.module}.</p>
      )}
      {image !== undefined && <Conditions image={image} />}
    </div>
  );
}

interface MappingProps extends LevelProps {
  readonly before: StepImage | undefined;
  readonly transcriptionOf: (module: string, name: string) => string | undefined;
}

const toLines = (text: string): readonly CodeLine[] =>
  text.split('\n').map((line) => ({ line: 0, text: line }));

/** The state of one abstract specification, and the mapping that yields it. */
export function LevelState({ title, level, image, before, transcriptionOf }: MappingProps): JSX.Element {
  const claim =
    level.properties.length > 0 ? `PROPERTY ${level.properties.join(', ')}` : 'named only by a THEOREM';
  return (
    <Panel title={`State of ${title}`} aside={claim}>
      {image?.state !== undefined && <StateTables state={image.state} before={before?.state} />}
      {level.mapping.map(({ variable, expression, definition }) => {
        const typeScript = definition && transcriptionOf(definition.module, definition.name);
        return (
          <div class="mapped" key={variable}>
            <code>
              {variable} {'<-'} {expression}
            </code>
            {definition !== undefined && (
              <CodeLines
                title="TLA+"
                language="tla"
                lines={toLines(' '.repeat(definition.span.column - 1) + definition.span.text)}
              />
            )}
            {typeScript !== undefined && <CodeLines title="TypeScript" lines={toLines(typeScript)} />}
          </div>
        );
      })}
    </Panel>
  );
}

const maxTies = 5;

function Conditions({ image: { kind, label, conditions, ties = [] } }: { image: StepImage }): JSX.Element {
  const isFalse = kind === 'violation';
  return (
    <>
      {isFalse && label !== undefined && (
        <p>
          The closest is <code>{label}</code>, but this is false:
        </p>
      )}
      <ul class="conjuncts">
        {conditions.map(({ text, witness, causes }, index) => (
          <li key={index}>
            {causes[0]?.text !== text && (
              <code>
                <span role="img" aria-label={isFalse ? 'false' : 'true'}>
                  {isFalse ? '✗ ' : '✓ '}
                </span>
                {text}
              </code>
            )}
            {witness !== '' && (
              <p class="witness">
                {isFalse ? 'closest' : 'witness'}: <code>{witness}</code>
              </p>
            )}
            {causes.map((cause, number) => (
              <ConditionLine key={number} condition={cause} />
            ))}
          </li>
        ))}
      </ul>
      {ties.length > 0 && (
        <p class="muted small">
          With as many false conjuncts: <code>{ties.slice(0, maxTies).join(', ')}</code>
          {ties.length > maxTies && ` and ${ties.length - maxTies} more`}
        </p>
      )}
    </>
  );
}
