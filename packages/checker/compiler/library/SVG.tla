---- MODULE SVG ----
\* An element is a record of its name, its attributes (a record of strings), its children, and its text.
LOCAL INSTANCE Integers
LOCAL INSTANCE Sequences
LOCAL INSTANCE SequencesExt
LOCAL INSTANCE TLC
LOCAL INSTANCE IOUtils

SVGElem(name, attrs, children, innerText) ==
  [name |-> name, attrs |-> attrs, children |-> children, innerText |-> innerText]

LOCAL Shape(name, numbers, attrs) == SVGElem(name, [x \in DOMAIN numbers |-> ToString(numbers[x])] @@ attrs, <<>>, "")

Line(x1, y1, x2, y2, attrs) == Shape("line", [x1 |-> x1, y1 |-> y1, x2 |-> x2, y2 |-> y2], attrs)

Circle(cx, cy, r, attrs) == Shape("circle", [cx |-> cx, cy |-> cy, r |-> r], attrs)

Rect(x, y, w, h, attrs) == Shape("rect", [x |-> x, y |-> y, width |-> w, height |-> h], attrs)

Image(x, y, width, height, href, attrs) ==
  Shape("image", [x |-> x, y |-> y, width |-> width, height |-> height], ("xlink:href" :> href) @@ attrs)

Text(x, y, text, attrs) == [Shape("text", [x |-> x, y |-> y], attrs) EXCEPT !.innerText = text]

Group(children, attrs) == SVGElem("g", attrs, children, "")

Svg(children, attrs) == SVGElem("svg", attrs, children, "")

SVGDoc(children, x, y, width, height, attrs) ==
  LET Words(numbers) == FoldLeft(LAMBDA text, n : text \o " " \o ToString(n), ToString(Head(numbers)), Tail(numbers))
      own == [xmlns |-> "http://www.w3.org/2000/svg", viewBox |-> Words(<<x, y, width, height>>)]
  IN Svg(<<children>>, own @@ ("xmlns:xlink" :> "http://www.w3.org/1999/xlink") @@ attrs)

RECURSIVE SVGElemToString(_)
SVGElemToString(element) ==
  LET Attribute(name) == " " \o ReplaceAllSubSeqs("-", "_", name) \o "='" \o element.attrs[name] \o "'"
      text == ReplaceAllSubSeqs("&gt;&gt;", ">>", ReplaceAllSubSeqs("&lt;&lt;", "<<", element.innerText))
      start == FoldLeft(LAMBDA all, name : all \o Attribute(name), "<" \o element.name, SetToSeq(DOMAIN element.attrs))
  IN FoldSeq(LAMBDA child, all : all \o SVGElemToString(child), start \o ">" \o text, element.children)
       \o "</" \o element.name \o ">"

SVGSerialize(element, frameNamePrefix, frameNumber) ==
  Serialize(
    SVGElemToString(element),
    frameNamePrefix \o zeroPadN(frameNumber, 3) \o ".svg",
    [format |-> "TXT", charset |-> "UTF-8", openOptions |-> <<"WRITE", "CREATE", "TRUNCATE_EXISTING">>])

----

\* The position of the n-th of m nodes on a circle.
NodeOfRingNetwork(cx, cy, r, n, m) == CHOOSE point \in [x : Int, y : Int] : TRUE

NodesOfDirectedMultiGraph(nodes, edges, options) == CHOOSE points \in [nodes -> [x : Int, y : Int]] : TRUE

\* The end of the first segment of a line that is divided into equal segments.
PointOnLine(from, to, parts) ==
  [x |-> from.x + (to.x - from.x) \div parts, y |-> from.y + (to.y - from.y) \div parts]
====
