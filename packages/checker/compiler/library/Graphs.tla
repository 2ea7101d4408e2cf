---- MODULE Graphs ----
\* A graph is a record of a set `node` and a set `edge` of pairs <<from, to>>.
EXTENDS Naturals, Sequences, FiniteSets, SequencesExt, Relation

EmptyGraph == [node |-> {}, edge |-> {}]

\* All graphs with the nodes S.
Graphs(S) == [node : {S}, edge : SUBSET (S \X S)]

IsDirectedGraph(G) == G = [node |-> G.node, edge |-> G.edge] /\ G.edge \subseteq G.node \X G.node

IsUndirectedGraph(G) == IsDirectedGraph(G) /\ \A e \in G.edge : <<e[2], e[1]>> \in G.edge

DirectedSubgraph(G) == UNION {[node : {N}, edge : SUBSET (G.edge \cap (N \X N))] : N \in SUBSET G.node}

UndirectedSubgraph(G) == {H \in DirectedSubgraph(G) : IsUndirectedGraph(H)}

Transpose(G) == [node |-> G.node, edge |-> {<<e[2], e[1]>> : e \in G.edge}]

GraphUnion(G, H) == [node |-> G.node \cup H.node, edge |-> G.edge \cup H.edge]

----

Successors(G, n) == {m \in G.node : <<n, m>> \in G.edge}

Predecessors(G, n) == {m \in G.node : <<m, n>> \in G.edge}

AllSuccessors(G, S) == UNION {Successors(G, n) : n \in S}

AllPredecessors(G, S) == UNION {Predecessors(G, n) : n \in S}

OutDegree(G, n) == Cardinality(Successors(G, n))

InDegree(G, n) == Cardinality(Predecessors(G, n))

Leaves(G) == {n \in G.node : Successors(G, n) = {}}

Roots(G) == {n \in G.node : Predecessors(G, n) = {}}

----

\* Sequences of nodes that follow the edges. There may be infinitely many of them.
Path(G) == {p \in Seq(G.node) : p /= <<>> /\ \A i \in 2..Len(p) : <<p[i - 1], p[i]>> \in G.edge}

\* The paths that visit no node twice, built by extending paths one node at a time.
SimplePath(G) ==
  LET Next(p) == Successors(G, Last(p)) \ Range(p)
      Longer(i, paths) == paths \cup UNION {{Append(p, n) : n \in Next(p)} : p \in {q \in paths : Len(q) = i}}
  IN FoldSet(Longer, {<<n>> : n \in G.node}, 1..Cardinality(G.node))

\* The nodes that are reachable from S, including S.
LOCAL Reached(G, S) ==
  LET Step(i, search) ==
        IF search.new = {}
        THEN search
        ELSE LET new == ({e[2] : e \in {d \in G.edge : d[1] \in search.new}} \cap G.node) \ search.all
             IN [all |-> search.all \cup new, new |-> new]
  IN FoldSet(Step, [all |-> S \cap G.node, new |-> S \cap G.node], 1..Cardinality(G.node)).all

AreConnectedIn(m, n, G) == n \in Reached(G, {m})

\* Whether a path leads from m to n, for all nodes.
ConnectionsIn(G) ==
  LET reached == [m \in G.node |-> Reached(G, {m})]
  IN [m, n \in G.node |-> n \in reached[m]]

IsStronglyConnected(G) ==
  LET start == {CHOOSE n \in G.node : TRUE}
  IN G.node = {} \/ (Reached(G, start) = G.node /\ Reached(Transpose(G), start) = G.node)

Descendants(G, n) == Reached(G, Successors(G, n))

Ancestors(G, n) == Reached(Transpose(G), Predecessors(G, n))

----

\* The edges of a tree lead to its root.
IsTreeWithRoot(G, r) ==
  /\ IsDirectedGraph(G)
  /\ r \in G.node
  /\ OutDegree(G, r) = 0
  /\ \A n \in G.node : OutDegree(G, n) <= 1
  /\ Reached(Transpose(G), {r}) = G.node

IsBipartiteWithPartitions(G, U, V) ==
  /\ U \cap V = {}
  /\ G.node \subseteq U \cup V
  /\ G.edge \subseteq (U \X V) \cup (V \X U)

\* Removing the leaves repeatedly leaves exactly the nodes that lead to a cycle.
HasCycle(G) ==
  LET WithoutLeaves(i, S) == {e[1] : e \in {d \in G.edge : d[1] \in S /\ d[2] \in S}}
  IN FoldSet(WithoutLeaves, G.node, 1..Cardinality(G.node)) /= {}

IsDag(G) == IsDirectedGraph(G) /\ ~HasCycle(G)
====
