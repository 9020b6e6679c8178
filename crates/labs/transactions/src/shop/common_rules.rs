//! The methods of `Protocol` that all protocols of the shop implement alike.

/// Names nodes, takes customers' orders, and delegates texts to the lab's module `words`. Use it in an `impl Protocol`
/// of a type with a field `shop`. It refers to that lab's types by their usual names.
macro_rules! common_rules {
    () => {
        fn name(&self, node: Node) -> &'static str {
            self.shop.name(node)
        }

        fn is_client(&self, node: Node) -> bool {
            node == self.shop.customers()
        }

        fn commands(&self, offer: &mut dyn FnMut(Node, PlaceOrder)) {
            PlaceOrder::menu(&self.shop).for_each(|command| offer(self.shop.customers(), command));
        }

        fn admits(&self, on: &Server<Self>, node: Node, command: &PlaceOrder) -> bool {
            match &on.memory {
                Some(Memory::Customers(customers)) => {
                    node == self.shop.customers() && command.fits(&self.shop, customers)
                }
                _ => false,
            }
        }

        fn write_work_order(&self, _: Node, command: &PlaceOrder) -> String {
            command.write()
        }

        fn read_work_order(&self, text: &str) -> Option<(Node, PlaceOrder)> {
            Some((self.shop.customers(), PlaceOrder::read(text)?))
        }

        fn name_work_order(&self, _: Node, command: &PlaceOrder) -> String {
            command.name()
        }

        fn remedies(&self, state: &$crate::cluster::State<Self>) -> Vec<$crate::cluster::Remedy> {
            $crate::shop::remedies::needed(self, state)
        }

        fn retry_timers(&self, state: &$crate::cluster::State<Self>) -> Vec<(Node, Timer)> {
            let retry = |number| (self.shop.customers(), PendingOrder::Impatience(number).into());
            $crate::shop::remedies::unanswered(self, state).map(retry).collect()
        }

        fn restock_timers(&self, state: &$crate::cluster::State<Self>) -> Vec<(Node, Timer)> {
            let returns = $crate::shop::remedies::returns(self, state).into_iter();
            returns.map(|(node, number)| (node, Timer::Back(number))).collect()
        }

        fn name_message(&self, message: &Message) -> String {
            words::name_message(message)
        }

        fn name_timer(&self, timer: &Timer) -> String {
            words::name_timer(timer)
        }

        fn say(&self, node: Node, news: &Self::ProtocolFact) -> Said {
            words::say(self, node, news)
        }
    };
}

/// Finds the shop, its customers and its stock. Use it in an `impl OrderProtocol` beside the lab's modules `protocol`
/// and `journal`.
macro_rules! common_state {
    () => {
        fn shop(&self) -> &$crate::shop::Shop {
            &self.shop
        }

        fn customers(memory: &Self::Memory) -> Option<&$crate::shop::Customers> {
            match memory {
                super::protocol::Memory::Customers(customers) => Some(customers),
                _ => None,
            }
        }

        fn table(disk: &Self::Disk) -> Option<&$crate::shop::Table> {
            match disk {
                super::journal::Disk::Service(store) => Some(&store.table),
                _ => None,
            }
        }
    };
}

pub(crate) use {common_rules, common_state};
